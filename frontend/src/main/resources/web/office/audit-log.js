// The audit log view: who performed which privileged action, and when.

import {paymentsText} from '../payments/in-person.js';
import {get, withQuery} from '../shared/api.js';
import {h, select} from '../shared/dom.js';
import {fullDate, money, word} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {paged} from '../shared/paged.js';
import {address, go} from '../shared/router.js';
import {deductionText, periodText} from '../statements/terms-text.js';

const ROLES = {CUSTOMER: t('a customer_role'), COURIER: t('a courier_role'), RESTAURANT: t('an owner_role'), OPERATOR: t('an operator_role')};
const JOBS = {MANAGER: t('a manager_role'), COOK: t('a cook_role'), DRIVER: t('a driver_role')};
const BUSINESSES = {ONE_RESTAURANT: t('one restaurant'), MARKETPLACE: t('marketplace')};

/** For each kind: its name in the filter, and the sentence that says who did what. */
const KINDS = {
  COURIER_APPROVED: [t('Couriers approved'), (who, {account}) => tParts('{{who}} approved the courier {{person}}.', {who, person: person(account)})],
  APPROVAL_WITHDRAWN: [t('Couriers rejected or blocked'), (who, {account}) =>
    tParts('{{who}} blocked {{person}} from public deliveries.', {who, person: person(account)})],
  REFUND: [t('Refunds'), (who, {details, order, restaurant}) =>
    tParts('{{who}} refunded {{amount}} of {{order}} at {{restaurant}}.', {who, amount: money(details.pence), order: orderLink(order), restaurant: place(restaurant)})],
  REFUND_REPAID: [t('Failed refunds repaid'), (who, {order}) => tParts('{{who}} marked a failed refund of {{order}} as repaid.', {who, order: orderLink(order)})],
  PAYMENT_SETTLED: [t('Refunds settled by a manager'), (who, {details, order}) =>
    tParts('{{who}} settled {{order}} at a price of {{price}}, and gave back {{amount}}.', {who, order: orderLink(order), price: money(details.soldPence), amount: money(details.pence)})],
  DAY_CASHED_UP: [t('Days cashed up'), (who, {details, restaurant}) =>
    tParts('{{who}} cashed up {{day}} at {{restaurant}}.', {who, day: details.day, restaurant: place(restaurant)})],
  ORDER_CANCELLED: [t('Completed orders cancelled'), (who, {order}) => tParts('{{who}} cancelled the completed {{order}}.', {who, order: orderLink(order)})],
  ORDER_SHORTENED: [t('Items removed'), (who, {order}) => tParts('{{who}} removed items from the completed {{order}}.', {who, order: orderLink(order)})],
  PAYMENTS_CORRECTED: [t('Payments corrected'), (who, {details, order}) =>
    [tParts('{{who}} corrected the payments of {{order}} from {{before}} to {{after}}.', {who, order: orderLink(order), before: paymentsText(details.before), after: paymentsText(details.payments)}),
      details.tip && ` ${t('The tip was changed from {{before}} to {{after}}.', {before: money(details.tip.beforePence), after: money(details.tip.pence)})}`]],
  SALE_VOIDED: [t('Sales voided'), (who, {details, order}) => tParts('{{who}} voided {{order}}, and gave back {{before}}.', {who, order: orderLink(order), before: paymentsText(details.before)})],
  RESET_LINK: [t('Password reset links'), (who, {account}) => tParts('{{who}} created a password reset link for {{person}}.', {who, person: person(account)})],
  INVITATION: [t('Invitations'), (who, {details, restaurant}) => restaurant
    ? tParts('{{who}} invited {{role}} to {{restaurant}}.', {who, role: invitee(details), restaurant: place(restaurant)})
    : tParts('{{who}} invited {{role}}.', {who, role: invitee(details)})],
  INVITATION_WITHDRAWN: [t('Invitations withdrawn'), (who, {details, restaurant}) => restaurant
    ? tParts('{{who}} withdrew the invitation of {{role}} to {{restaurant}}.', {who, role: invitee(details), restaurant: place(restaurant)})
    : tParts('{{who}} withdrew the invitation of {{role}}.', {who, role: invitee(details)})],
  ACCOUNT_CREATED: [t('Accounts created'), (who, {account, details}) =>
    tParts('{{who}} created {{person}} as {{role}}.', {who, person: person(account), role: ROLES[details.role]})],
  ACCOUNT_DELETED: [t('Accounts deleted'), (who, {account}) => tParts('{{who}} deleted {{person}}.', {who, person: person(account)})],
  RESTAURANT_GIVEN: [t('Restaurants assigned'), (who, {by, account, restaurant}) => by.id === account.id
    ? tParts('{{who}} became the owner of {{restaurant}}.', {who, restaurant: place(restaurant)})
    : tParts('{{who}} assigned {{restaurant}} to {{person}}.', {who, restaurant: place(restaurant), person: person(account)})],
  OWNER_REMOVED: [t('Owners removed'), (who, {account, restaurant}) =>
    tParts('{{who}} removed {{person}} as owner of {{restaurant}}.', {who, person: person(account), restaurant: place(restaurant)})],
  SETTINGS: [t('Settings'), (who, {details}) => details.changes.length === 1 ? tParts('{{who}} changed a setting.', {who}) : tParts('{{who}} changed settings.', {who})],
  EXPORT: [t('Personal data viewed'), (who, {account, order}) => account ? tParts('{{who}} viewed the data of {{person}}.', {who, person: person(account)})
    : order ? tParts('{{who}} viewed the data of the customer of {{order}}.', {who, order: orderLink(order)})
      : tParts('{{who}} viewed the data of several orders.', {who})],
  CUSTOMERS_DOWNLOADED: [t('Mailing lists downloaded'), (who, {details, restaurant}) =>
    tParts('{{who}} downloaded the mailing list of {{restaurant}} (addresses: {{number}}).', {who, restaurant: place(restaurant), number: details.customers})],
  ERASURE: [t('Erasures'), (who, {account, order}) => account ? tParts('{{who}} asked to erase the data of {{person}}.', {who, person: person(account)})
    : order ? tParts('{{who}} asked to erase the data of the customer of {{order}}.', {who, order: orderLink(order)})
      : tParts('{{who}} asked to erase the data of several orders.', {who})],
  TABLET_PAIRED: [t('Tablets paired'), (who, {restaurant}) => tParts('{{who}} paired a tablet with {{restaurant}}.', {who, restaurant: place(restaurant)})],
  TABLET_REMOVED: [t('Tablets removed'), (who, {restaurant}) => tParts('{{who}} removed a tablet of {{restaurant}}.', {who, restaurant: place(restaurant)})],
  CUSTOMER_BLOCKED: [t('Blocked customers'), (who, {order}) => tParts('{{who}} blocked the customer of {{order}}.', {who, order: orderLink(order)})],
  BLOCK_LIFTED: [t('Blocks lifted'), (who, {order}) => tParts('{{who}} lifted the block on the customer of {{order}}.', {who, order: orderLink(order)})],
  TERMS_SET: [t('Terms_marketplace'), (who, {details, restaurant}) => [restaurant ? tParts('{{who}} set the terms of {{restaurant}}.', {who, restaurant: place(restaurant)})
    : tParts('{{who}} set the default terms.', {who}), ' ', periodText(details)]],
  COURIER_PAY_DEDUCTED: [t('Couriers’ pay'), (who, {details, account, order}) => [tParts('{{who}} changed the pay of {{person}} for {{order}}.', {who, person: person(account), order: orderLink(order)}),
    ' ', deductionText(details.pence, details.reason)]],
  DATE_CONFIRMED: [t('Dates confirmed'), (who, {details}) => tParts('{{who}} confirmed that the date was {{date}}.', {who, date: details.day})],
  SECOND_FACTOR_ENROLLED: [t('Second factors set up'), who => tParts('{{who}} set up a second factor.', {who})],
  SECOND_FACTOR_REPLACED: [t('Second factors replaced'), who => tParts('{{who}} replaced their second factor.', {who})],
  SECOND_FACTOR_REMOVED: [t('Second factors removed'), who => tParts('{{who}} removed their second factor.', {who})],
  SECOND_FACTOR_RESET: [t('Second factors reset'), (who, {account}) => tParts('{{who}} reset the second factor of {{person}}.', {who, person: person(account)})],
  RECOVERY_CODES_REPLACED: [t('Recovery codes replaced'), who => tParts('{{who}} got new recovery codes.', {who})],
  SECOND_FACTOR_RULE_SET: [t('Second factors of managers'), (who, {details, restaurant}) => details.requiredOfManagers
    ? tParts('{{who}} required a second factor of the managers of {{restaurant}}.', {who, restaurant: place(restaurant)})
    : tParts('{{who}} stopped requiring a second factor of the managers of {{restaurant}}.', {who, restaurant: place(restaurant)})],
  KIT_DOWNLOADED: [t('Emergency kits downloaded'), who => tParts('{{who}} downloaded the emergency kit.', {who})],
  KIT_REVOKED: [t('Emergency kits revoked'), who => tParts('{{who}} revoked the emergency kit.', {who})],
  STAFF_JOB_SET: [t('Staff roles changed'), (who, {account, details, restaurant}) =>
    tParts('{{who}} made {{person}} {{role}} at {{restaurant}}.', {who, person: person(account), role: invitee(details), restaurant: place(restaurant)})],
  STAFF_REMOVED: [t('Staff removed'), (who, {account, restaurant}) =>
    tParts('{{who}} removed {{person}} from the staff of {{restaurant}}.', {who, person: person(account), restaurant: place(restaurant)})],
  PASSWORD_CHANGED: [t('Passwords changed'), who => tParts('{{who}} changed their password.', {who})],
  PASSWORD_RESET: [t('Passwords reset'), who => tParts('{{who}} chose a new password with a reset link.', {who})],
  LOGGED_OUT_EVERYWHERE: [t('Logouts on all devices'), who => tParts('{{who}} logged out everywhere.', {who})],
  PIN_SET: [t('PINs chosen'), who => tParts('{{who}} chose a PIN.', {who})],
  WEBHOOK_ADDED: [t('Webhooks added'), (who, {restaurant}) => restaurant
    ? tParts('{{who}} added a webhook to {{restaurant}}.', {who, restaurant: place(restaurant)}) : tParts('{{who}} added a webhook for all restaurants.', {who})],
  WEBHOOK_REMOVED: [t('Webhooks removed'), (who, {restaurant}) => restaurant
    ? tParts('{{who}} removed a webhook of {{restaurant}}.', {who, restaurant: place(restaurant)}) : tParts('{{who}} removed a webhook for all restaurants.', {who})],
  WEBHOOK_TURNED_ON: [t('Webhooks turned on'), (who, {restaurant}) => restaurant
    ? tParts('{{who}} turned on a webhook of {{restaurant}}.', {who, restaurant: place(restaurant)}) : tParts('{{who}} turned on a webhook for all restaurants.', {who})],
  DELIVERIES_OPENED: [t('Deliveries offered to all couriers'), (who, {restaurant}) =>
    tParts('{{who}} offered the deliveries of {{restaurant}} to all couriers.', {who, restaurant: place(restaurant)})],
  REPLY_ADDRESS_SET: [t('Email addresses of restaurants'), (who, {restaurant}) =>
    tParts('{{who}} set or removed the email address of {{restaurant}}.', {who, restaurant: place(restaurant)})],
  ACCESS_KEPT: [t('Access kept'), (who, {restaurant}) => restaurant
    ? tParts('{{who}} checked and kept access to {{restaurant}}.', {who, restaurant: place(restaurant)}) : tParts('{{who}} checked and kept access to the site.', {who})],
  STRIPE_ACCOUNT_SET: [t('Stripe accounts of restaurants'), (who, {details, restaurant}) => details.stripeAccount
    ? tParts('{{who}} set the Stripe account of {{restaurant}} to {{account}}.', {who, restaurant: place(restaurant), account: details.stripeAccount})
    : tParts('{{who}} removed the Stripe account of {{restaurant}}.', {who, restaurant: place(restaurant)})],
  RETENTION: [t('Retention clean-ups'), (who, {details}) =>
    tParts('{{who}} started erasing the personal data of orders older than {{count}} months.', {who, count: details.months})],
};

const NONE = t('none_setting');
const onOff = isOn => isOn ? t('on_setting') : t('off_setting');
const fee = ({percent, minPence, maxPence}) => maxPence === 0 ? NONE
  : t('{{percent}}% ({{least}} to {{most}})', {percent, least: money(minPence), most: money(maxPence)});

/** For each setting: its name, the words for a value, and those for none. */
const SETTINGS = {
  business: [t('Business'), business => BUSINESSES[business] ?? word(business).toLowerCase()],
  serviceFee: [t('Service fee'), fee],
  openToCouriers: [t('Couriers deliver without approval'), onOff],
  postcodeLookups: [t('Postcode look-ups'), onOff],
  onlinePayments: [t('Online payments'), onOff],
  publicUrl: [t('Public address'), String, NONE],
  mailFrom: [t('Email sender'), domain => t('an address at {{domain}}', {domain: domain.slice(1)}), NONE],
  retentionMonths: [t('Retention'), count => t('{{count}} months', {count}), NONE],
  region: [t('Region'), ({country, currency, timeZone}) => `${country} (${currency}, ${timeZone})`],
  addressExceptions: [t('Webhook exceptions'), addresses => addresses.join(', ') || NONE],
};

/** Of these, the log says only whether there was one before and after. */
const SECRETS = {mailServer: t('Mail server'), stripeKey: t('Stripe key'), stripeWebhook: t('Stripe webhook'), backups: t('Backups'), emergencyKit: t('Emergency kit'), pingUrl: t('Ping address')};

export async function auditLogView({query, leaving}) {
  const kind = Object.keys(KINDS).find(each => each === query.get('kind')) ?? '';
  const page = cursor => get(withQuery('/v1/record', {kind, cursor}), {signal: leaving});
  const choices = [['', t('Everything')], ...Object.entries(KINDS).map(([value, [label]]) => [value, label])];
  return [
    h('h1', {}, t('Audit log')),
    h('div', {class: 'editor', id: 'record'},
      h('p', {class: 'soft'}, t('Privileged actions by operators and owners, newest first. Entries cannot be changed or removed.')),
      select(t('Show_filter'), choices, kind, chosen => go(address('record', '', {kind: chosen})), {id: 'kind'}),
      paged(await page(), page, row, kind ? t('No entries of this type.') : t('No entries yet.'))),
  ];
}

function row(entry) {
  const {changes, erasureId} = entry.details;
  const who = h('strong', {}, doer(entry.by));
  const sentence = KINDS[entry.kind]?.[1](who, entry) ?? [who, ` ${word(entry.kind).toLowerCase()}.`];
  return h('li', {class: 'panel ticket', 'data-kind': entry.kind},
    h('p', {}, sentence),
    changes && h('ul', {}, changes.map(change)),
    h('p', {class: 'soft small'}, h('time', {datetime: entry.at}, fullDate(entry.at)),
      erasureId && [' · ', h('a', {href: address('erasures', erasureId)}, t('Progress'))]));
}

function change({setting, from, to}) {
  if (SECRETS[setting]) {
    const values = {setting: SECRETS[setting]};
    return h('li', {}, !to ? t('{{setting}}: removed', values) : from ? t('{{setting}}: changed', values) : t('{{setting}}: entered', values));
  }
  const [name, show, none = t('the default')] = SETTINGS[setting] ?? [setting, value => JSON.stringify(value)];
  const shown = value => value === null ? none : show(value);
  return h('li', {}, t('{{setting}}: from {{before}} to {{after}}', {setting: name, before: shown(from), after: shown(to)}));
}

const doer = by => by.kind === 'ACCOUNT' ? person(by, t('An erased account (…{{id}})', {id: by.id.slice(-4)}))
  : by.kind === 'CLUSTER' ? t('The cluster') : t('Someone with the cluster credential');

/** The end of its id tells one erased account from another. */
const person = ({id, name}, erased = t('an erased account (…{{id}})', {id: id.slice(-4)})) => name ? h('bdi', {}, name) : erased;

const place = ({id, name}) => h('bdi', {}, name ?? id);

const invitee = ({job, role}) => job ? JOBS[job] ?? job.toLowerCase() : ROLES[role];

const orderLink = ({id, number}) => h('a', {href: address('find', '', {q: id})}, t('order {{number}}_audit log', {number}));
