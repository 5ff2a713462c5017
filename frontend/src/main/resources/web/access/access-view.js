// @ts-check
// The one view that shows who and what has access to a restaurant: people, tablets, invitations and webhooks.

import {loadAccess} from '../accounts/access-entries.js';
import {toCheckList} from '../accounts/access-to-check.js';
import {operatorList} from '../accounts/operators.js';
import {foldedCard} from '../restaurants/kitchen-form.js';
import {inviting, peopleList} from '../restaurants/kitchen-staff.js';
import {account, get, tablet} from '../shared/api.js';
import {h, trying} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';
import {runsOneRestaurant} from '../shared/places.js';
import {openInvitations} from '../shared/invitations.js';
import {may} from '../shared/rights.js';
import {pairing, tabletList} from '../tablets/tablets-view.js';
import {tabletsAt} from '../takings/heard-tablets.js';
import {webhookForm, webhookList} from '../webhooks/webhooks.js';
import {restaurantAndSite, reportAccess} from './access-status.js';
import {requirementForm} from './second-factor-rule.js';

/**
 * The addresses staff, tablets and webhooks show this view too, with the form that adds one.
 *
 * @param {{name: string, argument: string, leaving: AbortSignal}} context
 */
export async function accessView({name, argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const isOwner = may('OWN', id);
  const readPeople = () => Promise.all([get(`${path}/staff`, {signal: leaving}), tabletsAt(path)]);
  const [restaurant, access, first] = await Promise.all([get(path, {signal: leaving}), loadAccess(restaurantAndSite(id), leaving), readPeople()]);

  const said = h('div');
  /** @type {() => Promise<unknown>} One change can alter every list: a dismissal ends a PIN, and puts a tablet in question. */
  const refresh = () => trying(said, async () => {
    const [now] = await Promise.all([readPeople(), access.refresh()]);
    show(now);
    await invitations?.refresh();
  });
  const people = peopleList(id, isOwner, access, refresh);
  const tablets = tabletList(path, access, refresh);
  const invitations = isOwner ? openInvitations(id, leaving, access) : null;
  const [webhooks, requirement] = isOwner ? await Promise.all([webhookList(id, leaving, access), requirementForm(path, leaving)]) : [];
  const toCheck = toCheckList(access.entries(), {mayKeep: isOwner, changed: () => Promise.all([refresh(), webhooks?.refreshWebhooks()])});
  const isSingleShop = await runsOneRestaurant();
  const operators = isSingleShop && account()?.role === 'OPERATOR' && operatorList(access);
  /** @param {typeof first} found */
  const show = ([staff, paired]) => {
    people.show(staff.items, paired);
    tablets.show(paired.items);
  };
  show(first);
  reportAccess(id, access.entries());
  access.onRefresh(() => {
    toCheck.show(access.entries());
    reportAccess(id, access.entries());
  });

  /** @type {(view: string, title: string, ...forms: unknown[]) => HTMLElement} */
  const adding = (view, title, ...forms) => {
    const part = foldedCard(title, {id: `add-${view}`, open: name === view}, forms);
    name === view && requestAnimationFrame(() => part.scrollIntoView({block: 'center'}));
    return part;
  };
  return h('div', {}, h('h1', {}, t('Access')), said, toCheck,
    people, isOwner && [adding('staff', t('Invite a team member'), inviting(restaurant, refresh)), invitations, requirement],
    operators, tablets, !tablet() && adding('tablets', t('Pair this device'), pairing(id, path)),
    webhooks && [h('section', {class: 'panel editor'}, h('h2', {}, t('Webhooks')), h('p', {class: 'soft'}, t('A webhook sends order events to other software, such as your till.')), webhooks),
      adding('webhooks', t('New webhook'), webhookForm(id, webhooks.refresh))],
    h('p', {class: 'soft'}, operators ? tParts('Webhooks for the whole site are in {{office}}.', {office: h('a', {href: '/office#/webhooks'}, t('the office'))})
      : account()?.role === 'OPERATOR' ? tParts('The site’s operators, and its webhooks for all restaurants, have access too. They are in {{office}}.', {office: h('a', {href: '/office#/invite'}, t('the office'))})
      : t('The site’s operators have access too.')));
}
