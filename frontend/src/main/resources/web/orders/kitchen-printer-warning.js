// @ts-check
// Warns, in every view of the kitchen's page, of a printer that needs attention and of the tickets that wait for it.

import {faultText} from '../printing/printer.js';
import {choosePort} from '../printing/serial-printer.js';
import {button, fill, h} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';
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

/** @type {(fault: import('../printing/printer.js').Fault) => unknown} The page checks the printer again by itself. */
const cure = ({code, link}) => code === 'NOT_CHOSEN' ? button(t('Choose the printer'), choosePort, {class: 'tiny', id: 'choose-printer'})
  : link && tParts('The browser may also have forgotten its certificate: open {{link}}, and accept it again.', {link: h('a', {href: link, target: '_blank', rel: 'noopener'}, link)});

export function printerWarning() {
  const element = h('div', {id: 'printer-warning', role: 'alert'});
  let shown = '';
  onPrinting(() => {
    const fault = printerFault();
    const [givenUp, waiting] = [true, false].map(wanted => spooler.waiting().filter(({isGivenUp}) => isGivenUp === wanted));
    const trouble = fault && [faultText(fault), waiting.length > 0 && t('{{count}} tickets are waiting: {{numbers}}.', {count: waiting.length, numbers: numbersOf(waiting)})].filter(Boolean).join(' ');
    const doubt = givenUp.length > 0 && t('The printer has not confirmed these tickets, so check that you have them: {{numbers}}.', {numbers: numbersOf(givenUp)});
    if (shown !== `${trouble}${doubt}${givenUp.length}`) {
      shown = `${trouble}${doubt}${givenUp.length}`;
      fill(element,
        trouble && h('p', {class: 'calling cannot'}, trouble, ' ', cure(fault), ' ',
          waiting.length > 0 && button(t('Do not print them'), () => dismiss(waiting), {class: 'quiet tiny', id: 'discard-tickets'})),
        doubt && h('p', {class: 'calling cannot'}, doubt, ' ', button(t('Print again'), () => printAgain(givenUp), {class: 'tiny', id: 'print-again'}), ' ',
          button(t('Dismiss'), () => dismiss(givenUp), {class: 'quiet tiny', id: 'dismiss-tickets'})));
    }
  });
  return element;
}
