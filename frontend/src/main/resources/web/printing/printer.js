// @ts-check
// This device's printer: its settings, and what to do about its faults.

import {t} from '../shared/i18n.js';
import {read, write} from '../shared/store.js';
import {browserPrinter} from './browser-printer.js';
import {eposPrinter} from './epos-printer.js';
import {serialPrinter} from './serial-printer.js';

/**
 * @typedef {{code: keyof typeof FAULTS, detail?: string, link?: string}} Fault link leads to a certificate that the browser may have forgotten
 * @typedef {object} Printer neither method throws, and null means that all is well
 * @property {() => Promise<Fault | null>} check prints nothing
 * @property {(canvases: HTMLCanvasElement[], opensDrawer: boolean, isRetry?: boolean) => Promise<Fault | null>} print
 *
 * @typedef {object} Settings
 * @property {'none' | 'epos' | 'serial' | 'browser'} way with none, the print buttons use the browser's printing
 * @property {58 | 80} millimetres
 * @property {import('./print-rules.js').Kind[]} kinds the tickets that print by themselves
 * @property {string} origin of an Epson
 * @property {number} baudRate
 * @property {boolean} answers whether a serial printer reports its status
 */

/** @type {() => Settings} */
export const printerSettings = () => ({way: 'none', millimetres: 80, kinds: [], origin: '', baudRate: 38_400, answers: true, ...read('printer')});

/** @param {Settings} settings */
export const savePrinterSettings = settings => write('printer', settings);

/** @type {(settings: Settings) => Printer} */
export const printerOf = ({way, origin, baudRate, answers}) => way === 'epos' ? eposPrinter(origin) : way === 'serial' ? serialPrinter(baudRate, answers) : browserPrinter;

const FAULTS = {
  NO_ANSWER: () => t('The printer does not answer. Check that it is on, and on the same network as this device.'),
  NOT_EPOS: () => t('The device at this address is not an Epson with ePOS-Print. Check the address, and turn on ePOS-Print in the printer’s settings.'),
  NO_PORT: () => t('This device cannot connect to the printer. Check that it is on, and that no other app or device is using it.'),
  NOT_CHOSEN: () => t('The browser has forgotten the printer, as some do at each restart. Choose it again.'),
  SILENT: () => t('The printer does not answer. Check that it is on, has paper and is connected.'),
  COVER_OPEN: () => t('The printer’s cover is open. Close it.'),
  NO_PAPER: () => t('The printer is out of paper. Put in a new roll.'),
  FAILED: (detail = '') => t('The printer reports an error ({{code}}). Clear any paper jam, and switch it off and on.', {code: detail}),
  NEEDS_TAP: () => t('Tap this page to print the next ticket.'),
  NO_STORAGE: () => t('This device cannot store tickets, so they do not print by themselves. Free some storage.'),
};

/** @type {(fault: Fault) => string} */
export const faultText = ({code, detail}) => FAULTS[code](detail);
