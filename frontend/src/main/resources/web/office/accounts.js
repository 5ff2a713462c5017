// Accounts as operators see them: approving couriers, resetting passwords, deleting.

import {account, get, put, remove} from '../shared/api.js';
import {confirmed, fill, h, notice} from '../shared/dom.js';
import {typed, when, word} from '../shared/format.js';
import {address} from '../shared/router.js';
import {action, issued, saying, sought} from './parts.js';

const APPROVALS = {WAITING: ['warn', 'Not approved yet'], APPROVED: ['good', 'Approved'], WITHDRAWN: ['bad', 'Approval withdrawn']};

const couriers = (approval, title, hint, leaving) => sought({
  id: approval.toLowerCase(), title, hint, kind: 'accounts', query: {approval}, what: 'account', card: accountCard, none: 'Nobody.', leaving,
});

export const waitingCouriers = leaving => couriers('WAITING', 'Couriers who wait',
  'An approved courier can take any public delivery, and reads its address. A restaurant’s own driver needs no approval.', leaving);

export async function couriersView({leaving}) {
  const {openToCouriers} = await get('/v1/settings', {signal: leaving});
  return [
    h('h1', {}, 'Couriers'),
    openToCouriers && notice('warn', h('p', {}, 'Couriers who wait can deliver already, because the ',
      h('a', {href: address('settings')}, 'settings'), ' let everybody deliver.')),
    h('div', {class: 'columns'}, waitingCouriers(leaving), couriers('APPROVED', 'Approved', '', leaving), couriers('WITHDRAWN', 'Withdrawn', '', leaving)),
  ];
}

export function accountCard(first) {
  const path = `/v1/accounts/${encodeURIComponent(first.name)}`;
  const name = typed(first.name);
  const card = h('div');
  const said = saying();
  const decide = (label, approved, done) => action(label, approved ? 'approve' : 'withdraw', said, async () => {
    show(await put(`${path}/approval`, {approved}));
    return notice('good', h('p', {}, done));
  });
  const reset = action('Reset link', 'reset', said, async () => [
    h('p', {}, `Make sure that you are talking to ${name}: the link opens the account.`),
    await issued({purpose: 'RESET', account: first.name}, `Choose a new password for ${name}.`)]);
  const end = action('Delete', 'delete', said, async () => {
    if (!await confirmed(`Delete ${name}?`, 'Nobody can log in with this account again. This cannot be taken back.', 'Delete it', 'Keep it')) {
      return null;
    }
    await remove(path);
    fill(card);
    return notice('good', h('p', {}, `${name} is deleted.`));
  });
  const show = ({role, approval, jobs, createdAt}) => fill(card,
    h('h3', {}, h('bdi', {}, first.name), approval && h('span', {class: `tag ${APPROVALS[approval][0]}`}, APPROVALS[approval][1])),
    h('p', {class: 'soft'}, `${role === 'RESTAURANT' ? 'Owner' : word(role)} since ${when(createdAt)}`,
      Object.entries(jobs).map(([id, job]) => [' · ', h('a', {href: `/kitchen${address('staff', id)}`}, `${word(job)} of a restaurant`)])),
    h('p', {class: 'actions'},
      approval && approval !== 'APPROVED' && decide('Approve', true, `${name} can take public deliveries.`),
      approval && approval !== 'WITHDRAWN' && decide(approval === 'WAITING' ? 'Refuse' : 'Withdraw the approval', false, `${name} gets no public deliveries.`),
      reset, first.id !== account()?.id && end));
  return [show(first), said];
}
