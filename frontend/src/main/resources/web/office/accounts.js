// The operator's view of accounts: approving couriers, resetting passwords and deleting accounts.

import {toCheckList} from '../accounts/access-to-check.js';
import {confirmedDeletion, revocationOffer} from '../accounts/operators.js';
import {account, get, put, remove} from '../shared/api.js';
import {fill, h, notice} from '../shared/dom.js';
import {typed, when, word} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {address} from '../shared/router.js';
import {dataRequestLinks} from './data-requests.js';
import {action, issued, saying, sought} from './parts.js';
import {resetButton} from './second-factor.js';

const APPROVALS = {WAITING: ['warn', t('Awaiting approval')], APPROVED: ['good', t('Approved')], WITHDRAWN: ['bad', t('Approval withdrawn')]};

const LISTS = {
  WAITING: {title: t('Awaiting approval'), hint: t('An approved courier can claim any public delivery and see its address. A restaurant’s own driver needs no approval, and is not listed here.')},
  APPROVED: {title: t('Approved')},
  WITHDRAWN: {title: t('Withdrawn')},
};

const JOBS = {MANAGER: t('Manager of a restaurant'), COOK: t('Cook of a restaurant'), DRIVER: t('Driver of a restaurant')};

const SINCE = {
  CUSTOMER: time => t('Customer since {{time}}', {time}),
  COURIER: time => t('Courier since {{time}}', {time}),
  RESTAURANT: time => t('Owner since {{time}}', {time}),
  OPERATOR: time => t('Operator since {{time}}', {time}),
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
    return sought({id, ...LISTS[approval], kind: 'accounts', query: {approval}, counted: count => t('{{count}} accounts', {count}),
      card: each => accountCard(each, decided(id)), none: t('No couriers.'), leaving});
  }));
  return draw();
}

export async function couriersView({leaving}) {
  const {openToCouriers} = await get('/v1/settings', {signal: leaving});
  return [
    h('h1', {}, t('Couriers')),
    openToCouriers && notice('warn', h('p', {}, tParts('Couriers awaiting approval can already deliver, because the {{settings}} allow anyone to deliver.',
      {settings: h('a', {href: address('settings')}, t('settings'))}))),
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
  const reset = action(t('Password reset link'), 'reset', said, async () => [
    h('p', {}, t('Make sure that you are talking to {{name}}: this link gives access to the account.', {name})),
    await issued({purpose: 'RESET', account: first.name}, t('Choose a new password for {{name}}.', {name}))]);
  const end = action(t('Delete'), 'delete', said, async () => {
    if (!await confirmedDeletion(first.name)) {
      return null;
    }
    const {toCheck = []} = await remove(path);
    fill(card);
    return [notice('good', h('p', {}, t('{{name}} has been deleted.', {name}))), toCheckList(toCheck), first.role === 'OPERATOR' && revocationOffer()];
  });
  let hasFactor = first.secondFactor === true;
  const show = shown => {
    const {role, approval, jobs, createdAt} = shown;
    const afterReset = () => {
      hasFactor = false;
      show(shown).querySelector('[data-do=reset]').focus();
    };
    const work = Object.entries(jobs).map(([id, job]) => [h('a', {href: `/kitchen${address('access', id)}`}, JOBS[job] ?? word(job)), ' · ']);
    const isOwnDriver = approval === 'WAITING' && Object.values(jobs).includes('DRIVER');
    // Staff have a customer's or a courier's account, but are known by their job.
    const isStaff = isOwnDriver || (role === 'CUSTOMER' && work.length > 0);
    return fill(card,
      h('h3', {}, h('bdi', {}, first.name), approval && !isOwnDriver && h('span', {class: `tag ${APPROVALS[approval][0]}`}, APPROVALS[approval][1])),
      h('p', {class: 'soft'}, work, isStaff || !SINCE[role] ? t('Account since {{time}}', {time: when(createdAt)}) : SINCE[role](when(createdAt)),
        hasFactor && [' · ', t('Has a second factor')]),
      h('p', {class: 'actions'},
        approval && approval !== 'APPROVED' && decide(isOwnDriver ? t('Approve for public deliveries') : t('Approve'), true, t('{{name}} can take public deliveries.', {name})),
        approval && approval !== 'WITHDRAWN' && decide(approval === 'WAITING' ? (isOwnDriver ? t('Block from public deliveries') : t('Reject')) : t('Withdraw approval'),
          false, t('{{name}} cannot take public deliveries.', {name})),
        reset, first.id !== account()?.id && [hasFactor && resetButton(first, said, afterReset), end]),
      h('p', {class: 'actions'}, dataRequestLinks({account: first.id})));
  };
  return [show(first), said];
}
