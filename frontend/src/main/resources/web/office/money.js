// The money that needs a person, and how our book compares with Stripe's.

import {caseWords} from '../payments/case-words.js';
import {casesNotice, casesPanel} from '../payments/cases.js';
import {get, post, withQuery} from '../shared/api.js';
import {button, fill, h, notice} from '../shared/dom.js';
import {clock, plural, when} from '../shared/format.js';
import {paged} from '../shared/paged.js';
import {address} from '../shared/router.js';
import {action, saying} from './parts.js';

const CASES = '/v1/office/money-cases';
const COMPARISONS = '/v1/office/comparisons';

const linkTo = orderId => address('find', '', {q: orderId});

export async function moneyView({again, leaving}) {
  const page = cursor => get(withQuery(COMPARISONS, {cursor}), {signal: leaving});
  const [cases, first] = await Promise.all([casesPanel(CASES, linkTo, leaving), page()]);
  return [
    h('h1', {}, 'Money'),
    h('p', {class: 'actions'}, button('Look again', again, {class: 'quiet', id: 'again'}),
      h('span', {class: 'soft'}, `As of ${clock(Date.now())}. This page does not update by itself.`)),
    cases,
    h('section', {id: 'comparisons', 'aria-labelledby': 'comparisons-title'}, h('h2', {id: 'comparisons-title'}, 'Comparison with Stripe'),
      h('p', {class: 'soft small'}, 'From its first online order on, each account is compared once a day. Compare now after you have restored a backup.'),
      paged(first, page, comparison, 'Nobody has ordered with payment online yet.'),
      first.items.length === 0 && compareNow('', 'Compare the key’s own account')),
  ];
}

/** For the office's first view. It also tells of comparisons that fail, among the first accounts. */
export function moneyNotices(leaving) {
  const failing = h('div');
  get(COMPARISONS, {signal: leaving}).then(({items}) => fill(failing, items.some(each => each.failure)
    && notice('bad', h('p', {}, h('a', {href: address('money')}, 'The comparison with Stripe fails.')))), () => {});
  return [casesNotice(CASES, address('money'), leaving), failing];
}

function comparison({account, last, nextAt, failure}) {
  return h('li', {class: 'panel', 'data-account': account},
    h('h3', {}, account || 'The key’s own account'),
    failure && notice('bad', h('p', {class: 'typed'}, `The last try has failed: ${failure}`)),
    last ? report(last) : h('p', {}, 'It has not been compared yet.'),
    h('p', {class: 'soft'}, nextAt ? `Next: ${when(nextAt)}.` : 'A comparison is under way or due. It needs a replica manager that has Stripe’s key.'),
    compareNow(account, 'Compare now'));
}

function report({startedAt, since, payments, refunds, disputes, differences, more}) {
  const count = differences.length + more;
  return [
    h('p', {}, `Compared ${when(startedAt)}: ${plural(payments, 'payment')} since ${when(since)}, ${plural(refunds, 'refund')} and ${plural(disputes, 'dispute')}. `,
      h('strong', {}, count === 0 ? 'No difference.' : `${plural(count, 'difference')}.`)),
    count > 0 && h('ul', {class: 'differences'}, differences.map(({orderId, number, found}) =>
      h('li', {'data-kind': found.kind}, h('a', {href: linkTo(orderId)}, number), `: ${caseWords(found).join(' ')}`))),
    more > 0 && h('p', {}, `${more} more are not named here. They were mended too, or are in the list above.`),
  ];
}

function compareNow(account, label) {
  const said = saying();
  return [h('p', {class: 'actions'}, action(label, 'compare', said, async () => {
    await post(COMPARISONS, {account});
    return notice('info', h('p', {}, 'The comparison has begun. It takes some seconds, and one more for each hundred payments. Then look again.'));
  })), said];
}
