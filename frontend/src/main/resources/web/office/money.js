// The operator's payments view: payment issues that need attention, and the reconciliation of our payment records with Stripe.

import {caseWords} from '../payments/case-words.js';
import {casesNotice, casesPanel} from '../payments/cases.js';
import {get, post, withQuery} from '../shared/api.js';
import {button, fill, h, notice} from '../shared/dom.js';
import {clock, when} from '../shared/format.js';
import {t} from '../shared/i18n.js';
import {paged} from '../shared/paged.js';
import {address} from '../shared/router.js';
import {action, saying} from './parts.js';

const CASES = '/v1/office/money-cases';
const COMPARISONS = '/v1/office/comparisons';

const linkTo = orderId => address('find', '', {q: orderId});

export async function moneyView({again, leaving}) {
  const page = cursor => get(withQuery(COMPARISONS, {cursor}), {signal: leaving});
  const viewOrder = orderId => h('a', {href: linkTo(orderId)}, t('View order'));
  const [cases, first] = await Promise.all([casesPanel(CASES, viewOrder, leaving), page()]);
  return [
    h('h1', {}, t('Payments')),
    h('p', {class: 'actions'}, button(t('Refresh'), again, {class: 'quiet', id: 'again'}),
      h('span', {class: 'soft'}, t('As of {{time}}. This page does not update automatically.', {time: clock(Date.now())}))),
    cases,
    h('section', {id: 'comparisons', 'aria-labelledby': 'comparisons-title'}, h('h2', {id: 'comparisons-title'}, t('Stripe reconciliation')),
      h('p', {class: 'soft small'}, t('Each Stripe account is reconciled once a day, starting from its first online order. After restoring a backup, reconcile straight away.')),
      paged(first, page, comparison, t('No orders with online payment yet.')),
      first.items.length === 0 && compareNow('', t('Reconcile the main Stripe account'))),
  ];
}

/** For the office's first view. It also tells of comparisons that fail, among the first accounts. */
export function moneyNotices(leaving) {
  const failing = h('div');
  get(COMPARISONS, {signal: leaving}).then(({items}) => fill(failing, items.some(each => each.failure)
    && notice('bad', h('p', {}, h('a', {href: address('money')}, t('Stripe reconciliation is failing.'))))), () => {});
  return [casesNotice(CASES, address('money'), leaving), failing];
}

function comparison({account, last, nextAt, failure}) {
  return h('li', {class: 'panel', 'data-account': account},
    h('h3', {}, account || t('Main Stripe account')),
    failure && notice('bad', h('p', {class: 'typed'}, t('The last attempt failed: {{reason}}', {reason: failure}))),
    last ? report(last) : h('p', {}, t('Not reconciled yet.')),
    h('p', {class: 'soft'}, nextAt ? t('Next: {{time}}.', {time: when(nextAt)}) : t('A reconciliation is running or due. It needs a Stripe key.')),
    compareNow(account, t('Reconcile now')));
}

function report({startedAt, since, payments, refunds, disputes, differences, more}) {
  const count = differences.length + more;
  return [
    h('p', {}, t('Reconciled {{time}}: {{payments}} since {{since}}, {{refunds}} and {{disputes}}.', {
      time: when(startedAt), since: when(since), payments: t('{{count}} payments', {count: payments}),
      refunds: t('{{count}} refunds', {count: refunds}), disputes: t('{{count}} disputes', {count: disputes}),
    }), ' ',
      h('strong', {}, count === 0 ? t('No discrepancies.') : t('{{count}} discrepancies.', {count}))),
    count > 0 && h('ul', {class: 'differences'}, differences.map(({orderId, number, found}) =>
      h('li', {'data-kind': found.kind}, h('a', {href: linkTo(orderId)}, number), `: ${caseWords(found).join(' ')}`))),
    more > 0 && h('p', {}, t('{{number}} more are not shown. They have been corrected automatically or are in the list above.', {number: more})),
  ];
}

function compareNow(account, label) {
  const said = saying();
  return [h('p', {class: 'actions'}, action(label, 'compare', said, async () => {
    await post(COMPARISONS, {account});
    return notice('info', h('p', {}, t('Reconciliation has started. It takes a few seconds, plus one second per hundred payments. Refresh to see the result.')));
  })), said];
}
