// The audit log view: who performed which privileged action, and when.

import {get, withQuery} from '../shared/api.js';
import {h, select} from '../shared/dom.js';
import {fullDate, money, plural, word} from '../shared/format.js';
import {paged} from '../shared/paged.js';
import {address, go} from '../shared/router.js';

const ROLES = {CUSTOMER: 'a customer', COURIER: 'a courier', RESTAURANT: 'an owner', OPERATOR: 'an operator'};

/** For each kind: its name in the filter, and what its doer did. */
const KINDS = {
  COURIER_APPROVED: ['Couriers approved', ({account}) => ['approved the courier ', person(account)]],
  APPROVAL_WITHDRAWN: ['Couriers rejected or blocked', ({account}) => ['blocked ', person(account), ' from public deliveries']],
  REFUND: ['Refunds', ({details, order, restaurant}) => [`refunded ${money(details.pence)} of `, orderLink(order), ' at ', place(restaurant)]],
  REFUND_REPAID: ['Failed refunds repaid', ({order}) => ['marked a failed refund of ', orderLink(order), ' as repaid']],
  DAY_CASHED_UP: ['Days cashed up', ({details, restaurant}) => [`cashed up ${details.day} at `, place(restaurant)]],
  ORDER_CANCELLED: ['Completed orders cancelled', ({order}) => ['cancelled the completed ', orderLink(order)]],
  ORDER_SHORTENED: ['Items removed', ({order}) => ['removed items from the completed ', orderLink(order)]],
  RESET_LINK: ['Password reset links', ({account}) => ['created a password reset link for ', person(account)]],
  INVITATION: ['Invitations', entry => ['invited ', invitee(entry)]],
  INVITATION_WITHDRAWN: ['Invitations withdrawn', entry => ['withdrew the invitation of ', invitee(entry)]],
  ACCOUNT_CREATED: ['Accounts created', ({account, details}) => ['created ', person(account), ` as ${ROLES[details.role]}`]],
  ACCOUNT_DELETED: ['Accounts deleted', ({account}) => ['deleted ', person(account)]],
  RESTAURANT_GIVEN: ['Restaurants assigned', ({by, account, restaurant}) =>
    by.id === account.id ? ['became the owner of ', place(restaurant)] : ['assigned ', place(restaurant), ' to ', person(account)]],
  OWNER_REMOVED: ['Owners removed', ({account, restaurant}) => ['removed ', person(account), ' as owner of ', place(restaurant)]],
  SETTINGS: ['Settings', ({details}) => `changed ${details.changes.length === 1 ? 'a setting' : 'settings'}`],
  EXPORT: ['Personal data viewed', entry => ['viewed the data of ', subject(entry)]],
  ERASURE: ['Erasures', entry => ['asked to erase the data of ', subject(entry)]],
  RETENTION: ['Retention clean-ups', ({details}) => `started erasing the personal data of orders older than ${plural(details.months, 'month')}`],
};

const onOff = isOn => isOn ? 'on' : 'off';
const fee = ({percent, minPence, maxPence}) => maxPence === 0 ? 'none' : `${percent}% (${money(minPence)} to ${money(maxPence)})`;

/** For each setting: its name, the words for a value, and those for none. */
const SETTINGS = {
  business: ['Business', business => word(business).toLowerCase()],
  serviceFee: ['Service fee', fee],
  openToCouriers: ['Couriers deliver without approval', onOff],
  postcodeLookups: ['Postcode look-ups', onOff],
  onlinePayments: ['Online payments', onOff],
  publicUrl: ['Public address', String, 'none'],
  mailFrom: ['Email sender', domain => `an address at ${domain.slice(1)}`, 'none'],
  retentionMonths: ['Retention', months => plural(months, 'month'), 'none'],
  region: ['Region', ({country, currency, timeZone}) => `${country} (${currency}, ${timeZone})`],
  addressExceptions: ['Webhook exceptions', addresses => addresses.join(', ') || 'none'],
};

/** Of these, the log says only whether there was one before and after. */
const SECRETS = {mailServer: 'Mail server', stripeKey: 'Stripe key', stripeWebhook: 'Stripe webhook', backups: 'Backups', emergencyKit: 'Emergency kit', pingUrl: 'Ping address'};

export async function auditLogView({query, leaving}) {
  const kind = Object.keys(KINDS).find(each => each === query.get('kind')) ?? '';
  const page = cursor => get(withQuery('/v1/record', {kind, cursor}), {signal: leaving});
  const choices = [['', 'Everything'], ...Object.entries(KINDS).map(([value, [label]]) => [value, label])];
  return [
    h('h1', {}, 'Audit log'),
    h('div', {class: 'editor', id: 'record'},
      h('p', {class: 'soft'}, 'Privileged actions by operators and owners, newest first. Entries cannot be changed or removed.'),
      select('Show', choices, kind, chosen => go(address('record', '', {kind: chosen})), {id: 'kind'}),
      paged(await page(), page, row, kind ? 'No entries of this type.' : 'No entries yet.')),
  ];
}

function row(entry) {
  const {changes, erasureId} = entry.details;
  const did = KINDS[entry.kind]?.[1](entry) ?? word(entry.kind).toLowerCase();
  return h('li', {class: 'panel ticket', 'data-kind': entry.kind},
    h('p', {}, h('strong', {}, doer(entry.by)), ' ', did, '.'),
    changes && h('ul', {}, changes.map(change)),
    h('p', {class: 'soft small'}, h('time', {datetime: entry.at}, fullDate(entry.at)),
      erasureId && [' · ', h('a', {href: address('erasures', erasureId)}, 'Progress')]));
}

function change({setting, from, to}) {
  if (SECRETS[setting]) {
    return h('li', {}, `${SECRETS[setting]}: ${!to ? 'removed' : from ? 'changed' : 'entered'}`);
  }
  const [name, show, none = 'the default'] = SETTINGS[setting] ?? [setting, value => JSON.stringify(value)];
  const shown = value => value === null ? none : show(value);
  return h('li', {}, `${name}: from ${shown(from)} to ${shown(to)}`);
}

const doer = by => by.kind === 'ACCOUNT' ? person(by, 'An') : by.kind === 'CLUSTER' ? 'The cluster' : 'Someone with the cluster credential';

/** The end of its id tells one erased account from another. */
const person = ({id, name}, an = 'an') => name ? h('bdi', {}, name) : `${an} erased account (…${id.slice(-4)})`;

const place = ({id, name}) => h('bdi', {}, name ?? id);

const invitee = ({details: {job, role}, restaurant}) => [job ? `a ${job.toLowerCase()}` : ROLES[role], restaurant && [' to ', place(restaurant)]];

const orderLink = ({id, number}) => h('a', {href: address('find', '', {q: id})}, `order ${number}`);

const subject = ({account, order}) => account ? person(account) : order ? ['the customer of ', orderLink(order)] : 'several orders';
