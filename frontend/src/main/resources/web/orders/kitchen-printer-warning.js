// @ts-check
// Tells the status line of a printer that needs attention, and of the tickets that wait for it.

import {faultText} from '../printing/printer.js';
import {choosePort} from '../printing/serial-printer.js';
import {report} from '../status/status-line.js';
import {onPrinting, printerFault, printTicket, spooler} from './kitchen-print.js';

const NAMED_MAX = 8;

/** @typedef {import('../printing/print-rules.js').Waiting} Waiting */

/** @type {(tickets: Waiting[]) => string} */
function numbersOf(tickets) {
  const numbers = [...new Set(tickets.map(({entry}) => entry.order?.number))];
  return [...numbers.slice(0, NAMED_MAX), ...numbers.length > NAMED_MAX ? ['…'] : []].join(', ');
}

/** @type {(tickets: Waiting[]) => Promise<unknown>} */
const dismiss = tickets => Promise.all(tickets.map(({entry, kind}) => spooler.dismiss(entry.id, kind)));

/** @type {(tickets: Waiting[]) => Promise<unknown>} */
const printAgain = tickets => Promise.all(tickets.map(({entry, kind}) => entry.order && printTicket(entry.order, kind, true)));

/** @type {(isGivenUp: boolean) => import('../status/status-rules.js').Tickets} */
function ticketsThat(isGivenUp) {
  const tickets = spooler.waiting().filter(each => each.isGivenUp === isGivenUp);
  return {count: tickets.length, numbers: numbersOf(tickets), dismiss: () => dismiss(tickets), printAgain: () => printAgain(tickets)};
}

export const reportPrinter = () => onPrinting(() => {
  const fault = printerFault();
  report({printer: {waiting: ticketsThat(false), givenUp: ticketsThat(true),
    fault: fault ? {text: faultText(fault), link: fault.link, choose: fault.code === 'NOT_CHOSEN' ? choosePort : undefined} : undefined}});
});
