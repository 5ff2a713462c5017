// @ts-check
// Prints in ESC/POS through Web Serial, on a Bluetooth printer or one at a serial port. The commands are those of Epson's ESC/POS reference.

import {rasterOf} from './picture.js';

/**
 * @typedef {import('./printer.js').Fault} Fault
 * @typedef {{open: (options: {baudRate: number}) => Promise<void>, close: () => Promise<void>, forget?: () => Promise<void>,
 *   readable: ReadableStream<Uint8Array>, writable: WritableStream<Uint8Array>}} Port
 * @typedef {{isIt: (byte: number) => boolean, millis: number}} Awaited the answer to wait for, once the bytes have left
 * @typedef {(bytes: Uint8Array, awaited?: Awaited) => Promise<number | undefined>} Exchange returns the answer, if it comes
 */

/** @type {{getPorts: () => Promise<Port[]>, requestPort: () => Promise<Port>} | undefined} */
const serial = Reflect.get(navigator, 'serial');

const [DLE, EOT, ESC, GS] = [0x10, 0x04, 0x1b, 0x1d];
const RESET = [ESC, 0x40];
const OPEN_DRAWER = [ESC, 0x70, 0, 50, 250];
const FEED_AND_CUT = [ESC, 0x64, 4, GS, 0x56, 1];
/** DLE EOT 2 is answered at once, even by a printer that has stopped. */
const WHY_OFFLINE = [DLE, EOT, 2];
/** GS r 1 is answered only when all before it is done. */
const PAPER_STATUS = [GS, 0x72, 1];
/** Small printers have little memory for one picture. */
const BAND_DOTS = 128;
const CHECK_MILLIS = 2_000;
const PRINT_MILLIS = 15_000;
const BITS_PER_BYTE = 10;
/** Each answer has some fixed bits, which tell it from the other, and from XON and XOFF. */
const OFFLINE_CAUSE = {isIt: (/** @type {number} */ byte) => (byte & 0x93) === 0x12, millis: CHECK_MILLIS};
const CONFIRMATION = {isIt: (/** @type {number} */ byte) => (byte & 0x90) === 0, millis: PRINT_MILLIS};

export const hasSerial = Boolean(serial);

/** Lets the user choose the printer, and forgets other ports. Returns whether one was chosen. */
export async function choosePort() {
  const port = await serial?.requestPort().catch(() => undefined);
  const others = port ? (await serial?.getPorts() ?? []).filter(other => other !== port) : [];
  await Promise.all(others.map(other => other.forget?.()));
  return Boolean(port);
}

/**
 * @param {number} baudRate
 * @param {boolean} answers whether the printer reports its status. Many cheap ones do not, so their silence means nothing
 * @return {import('./printer.js').Printer}
 */
export const serialPrinter = (baudRate, answers) => ({
  check: () => withPort(baudRate, async exchange => {
    const status = answers ? await exchange(Uint8Array.from(WHY_OFFLINE), OFFLINE_CAUSE) : 0;
    return status === undefined ? {code: 'SILENT'} : status & 0x04 ? {code: 'COVER_OPEN'} : status & 0x20 ? {code: 'NO_PAPER'} : status & 0x40 ? {code: 'FAILED', detail: 'ESC/POS'} : null;
  }),
  print: (canvases, opensDrawer, isRetry) => withPort(baudRate, async exchange => {
    const raster = rasterOf(canvases);
    // A printer that has stopped inside a picture takes the next bytes for its rest. Elsewhere it ignores zeros.
    const filler = isRetry ? Array(BAND_DOTS * raster.width / 8).fill(0) : [];
    const bytes = Uint8Array.from([filler, RESET, opensDrawer ? OPEN_DRAWER : [], ...bandsOf(raster), FEED_AND_CUT, answers ? PAPER_STATUS : []].flat());
    const status = await exchange(bytes, answers ? CONFIRMATION : undefined);
    return answers && status === undefined ? {code: 'SILENT'} : null;
  }),
});

/** @type {(raster: import('./picture.js').Raster) => number[][]} GS v 0 for each band of the picture. */
function bandsOf({width, height, bits}) {
  const across = width / 8;
  return Array.from({length: Math.ceil(height / BAND_DOTS)}, (_, index) => {
    const band = bits.subarray(index * BAND_DOTS * across, (index + 1) * BAND_DOTS * across);
    return [GS, 0x76, 0x30, 0, across, 0, band.length / across, 0, ...band];
  });
}

/** @type {Promise<unknown>} */
let lastUse = Promise.resolve();

/**
 * Opens the port only for the work, so that another tab can use it, and a printer that was switched off connects again.
 *
 * @type {(baudRate: number, work: (exchange: Exchange) => Promise<Fault | null>) => Promise<Fault | null>}
 */
function withPort(baudRate, work) {
  const use = lastUse.then(async () => {
    const [port] = await serial?.getPorts() ?? [];
    if (!port) {
      return /** @type {Fault} */ ({code: 'NOT_CHOSEN'});
    }
    await port.open({baudRate});
    try {
      return await work((bytes, awaited) => exchangeWith(port, baudRate, bytes, awaited));
    } finally {
      await port.close();
    }
  }).catch(() => /** @type {Fault} */ ({code: 'NO_PORT'}));
  lastUse = use;
  return use;
}

/** @type {(port: Port, baudRate: number, ...exchanged: Parameters<Exchange>) => ReturnType<Exchange>} */
async function exchangeWith(port, baudRate, bytes, awaited) {
  const [reader, writer] = [port.readable.getReader(), port.writable.getWriter()];
  let timer = 0;
  /** @type {(after: number) => Promise<undefined>} */
  const late = after => new Promise(done => (timer = window.setTimeout(done, after)));
  try {
    // Closing the writer waits until all has left. A printer that has stopped takes no more bytes, and that never ends.
    const sent = writer.write(bytes).then(() => writer.close()).then(() => true);
    if (!await Promise.race([sent, late(bytes.length * BITS_PER_BYTE * 1000 / baudRate + PRINT_MILLIS)])) {
      throw new Error('The printer takes no data');
    }
    clearTimeout(timer);
    return awaited && await Promise.race([firstThat(awaited.isIt, reader), late(awaited.millis)]);
  } finally {
    clearTimeout(timer);
    await Promise.allSettled([reader.cancel(), writer.abort()]);
    reader.releaseLock();
    writer.releaseLock();
  }
}

/** @type {(isIt: Awaited['isIt'], reader: ReadableStreamDefaultReader<Uint8Array>) => Promise<number | undefined>} */
async function firstThat(isIt, reader) {
  const {value} = await reader.read();
  return value && (value.find(isIt) ?? firstThat(isIt, reader));
}
