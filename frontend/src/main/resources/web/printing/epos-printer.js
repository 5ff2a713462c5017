// @ts-check
// Prints on an Epson in the shop's network, as its ePOS-Print XML User's Manual describes.

import {rasterOf} from './picture.js';

/** @typedef {import('./printer.js').Printer} Printer */

const PATH = '/cgi-bin/epos/service.cgi?devid=local_printer&timeout=';
const CHECK_MILLIS = 3_000;
const PRINT_MILLIS = 15_000;
/** The printer gives up first, so that it can say why. */
const GRACE_MILLIS = 2_000;
const COVER_OPEN = 0x20;
const PAPER_END = 0x80000;
const OFFLINE = 0x8;

/**
 * The origins to try for an address as people type it. Empty if it is none.
 *
 * @param {string} typed
 * @return {string[]}
 */
export function originsOf(typed) {
  const [, scheme, host] = /^(https?:\/\/)?([^/]*)/.exec(typed.normalize('NFKC').toLowerCase().replace(/\s/g, '').replace(/[,。]/g, '.')) ?? [];
  const isNumeric = /^[\d.]*(:\d*)?$/.test(host);
  // Status sheets write 192.168.001.050, whose numbers a browser would read as octal. It would also complete 192.168.1 by itself.
  const name = isNumeric ? /^\d+(\.\d+){3}(:\d+)?$/.test(host) && host.replace(/\b0+(?=\d)/g, '') : /^[\w.:[\]-]+$/.test(host) && host;
  try {
    return name ? (scheme ? [scheme] : ['http://', 'https://']).map(each => new URL(each + name).origin) : [];
  } catch {
    return [];
  }
}

/** @type {(origin: string) => Printer} */
export const eposPrinter = origin => ({
  // An empty document asks for the status.
  check: () => send(origin, '', CHECK_MILLIS),
  print(canvases, opensDrawer) {
    const {width, height, bits} = rasterOf(canvases);
    const image = btoa(Array.from(bits, byte => String.fromCharCode(byte)).join(''));
    return send(origin, `${opensDrawer ? '<pulse drawer="drawer_1" time="pulse_100"/>' : ''}<image width="${width}" height="${height}">${image}</image><cut type="feed"/>`, PRINT_MILLIS);
  },
});

/** @type {(origin: string) => boolean} From an https page, Chrome calls a name such as printer.lan by http only if it is told that the name is local. */
const needsAddressSpace = origin => location.protocol === 'https:' && origin.startsWith('http:') && !/^([\d.]+|\[.*]|localhost|.*\.local)$/.test(new URL(origin).hostname);

/** @type {(origin: string, commands: string, millis: number) => Promise<import('./printer.js').Fault | null>} */
async function send(origin, commands, millis) {
  const late = new AbortController();
  const timer = setTimeout(() => late.abort(), millis + GRACE_MILLIS);
  const body = '<?xml version="1.0" encoding="utf-8"?><s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>'
    + `<epos-print xmlns="http://www.epson-pos.com/schemas/2011/03/epos-print">${commands}</epos-print></s:Body></s:Envelope>`;
  try {
    const answer = await fetch(origin + PATH + millis, {method: 'POST', headers: {'Content-Type': 'text/xml; charset=utf-8', SOAPAction: '""'}, body, signal: late.signal,
      ...needsAddressSpace(origin) && {targetAddressSpace: 'local'}});
    return faultIn(await answer.text());
  } catch {
    return {code: 'NO_ANSWER', link: origin.startsWith('https:') ? origin : undefined};
  } finally {
    clearTimeout(timer);
  }
}

/** @type {(answer: string) => import('./printer.js').Fault | null} */
function faultIn(answer) {
  const [success, code, status] = ['success', 'code', 'status'].map(name => new RegExp(`<response\\b[^>]*\\s${name}=["']([^"']*)`).exec(answer)?.[1]);
  if (success === undefined) {
    return {code: 'NOT_EPOS'};
  }
  // A printer with a spooler reports success while it cannot print.
  const bits = Number(status);
  if (code === 'EPTR_COVER_OPEN' || bits & COVER_OPEN) {
    return {code: 'COVER_OPEN'};
  }
  if (code === 'EPTR_REC_EMPTY' || bits & PAPER_END) {
    return {code: 'NO_PAPER'};
  }
  return ['true', '1'].includes(success) && !(bits & OFFLINE) ? null : {code: 'FAILED', detail: code || 'offline'};
}
