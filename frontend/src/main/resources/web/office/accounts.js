// Accounts as operators see them: approving couriers, resetting passwords, deleting.

import {account, get, put, remove} from '../shared/api.js';
import {confirmed, fill, h, notice} from '../shared/dom.js';
import {typed, when, word} from '../shared/format.js';
import {address} from '../shared/router.js';
import {letterLinks} from './letters.js';
import {action, issued, saying, sought} from './parts.js';

const APPROVALS = {WAITING: ['warn', 'Not approved yet'], APPROVED: ['good', 'Approved'], WITHDRAWN: ['bad', 'Approval withdrawn']};

const LISTS = {
  WAITING: {title: 'Couriers who wait', hint: 'An approved courier can take any public delivery, and reads its address. '
    + 'A restaurant’s own driver needs no approval, and is not listed here.'},
  APPROVED: {title: 'Approved'},
  WITHDRAWN: {title: 'Withdrawn'},
};

/** A list for each approval. A decision moves a courier to another list, so all are read again. */
export function couriers(approvals, leaving) {
  const lists = h('div', {class: 'lists'});
  const decided = id => told => {
    draw().querySelector(`#${id} ul`).before(told);
    // The button that had the focus is gone.
    told.tabIndex = -1;
    told.focus();
  };
  const draw = () => fill(lists, approvals.map(approval => {
    const id = approval.toLowerCase();
    return sought({id, ...LISTS[approval], kind: 'accounts', query: {approval}, what: 'account', card: each => accountCard(each, decided(id)), none: 'Nobody.', leaving});
  }));
  return draw();
}

export async function couriersView({leaving}) {
  const {openToCouriers} = await get('/v1/settings', {signal: leaving});
  return [
    h('h1', {}, 'Couriers'),
    openToCouriers && notice('warn', h('p', {}, 'Couriers who wait can deliver already, because the ',
      h('a', {href: address('settings')}, 'settings'), ' let everybody deliver.')),
    h('div', {class: 'columns'}, couriers(Object.keys(LISTS), leaving)),
  ];
}

/** @param decided gets the notice of a decision on the approval; without it, the card shows the notice */
export function accountCard(first, decided = told => told) {
  const path = `/v1/accounts/${encodeURIComponent(first.name)}`;
  const name = typed(first.name);
  const card = h('div');
  const said = saying();
  const decide = (label, approved, done) => action(label, approved ? 'approve' : 'withdraw', said, async () => {
    show(await put(`${path}/approval`, {approved}));
    return decided(notice('good', h('p', {}, done)));
  });
  const reset = action('Reset link', 'reset', said, async () => [
    h('p', {}, `Make sure that you are talking to ${name}: the link opens the account.`),
    await issued({purpose: 'RESET', account: first.name}, `Choose a new password for ${name}.`)]);
  const end = action('Delete', 'delete', said, async () => {
    if (!await confirmed(`Delete ${name}?`, 'Nobody can log in with this account again. This cannot be taken back. Its data stays until it is erased.', 'Delete it', 'Keep it')) {
      return null;
    }
    await remove(path);
    fill(card);
    return notice('good', h('p', {}, `${name} is deleted.`));
  });
  const show = ({role, approval, jobs, createdAt}) => {
    const work = Object.entries(jobs).map(([id, job]) => [h('a', {href: `/kitchen${address('staff', id)}`}, `${word(job)} of a restaurant`), ' · ']);
    const isOwnDriver = approval === 'WAITING' && Object.values(jobs).includes('DRIVER');
    // Staff have a customer's or a courier's account, but are known by their job.
    const isStaff = isOwnDriver || (role === 'CUSTOMER' && work.length > 0);
    return fill(card,
      h('h3', {}, h('bdi', {}, first.name), approval && !isOwnDriver && h('span', {class: `tag ${APPROVALS[approval][0]}`}, APPROVALS[approval][1])),
      h('p', {class: 'soft'}, work, `${isStaff ? 'Account' : role === 'RESTAURANT' ? 'Owner' : word(role)} since ${when(createdAt)}`),
      h('p', {class: 'actions'},
        approval && approval !== 'APPROVED' && decide(isOwnDriver ? 'Approve for public deliveries' : 'Approve', true, `${name} can take public deliveries.`),
        approval && approval !== 'WITHDRAWN' && decide(approval === 'WAITING' ? (isOwnDriver ? 'Bar from public deliveries' : 'Refuse') : 'Withdraw the approval',
          false, `${name} gets no public deliveries.`),
        reset, first.id !== account()?.id && end),
      h('p', {class: 'actions'}, letterLinks({account: first.id})));
  };
  return [show(first), said];
}
