// The owner's Offers place: the restaurant's offers and vouchers, and the templates for a new offer.

import {servicesOffered} from '../restaurants/kitchen-menu-parts.js';
import {get, put, remove, withQuery} from '../shared/api.js';
import {button, confirmed, fill, h, notice, trying} from '../shared/dom.js';
import {money, plural, typed} from '../shared/format.js';
import {appliesAt, today} from '../shared/opening.js';
import {paged} from '../shared/paged.js';
import {address} from '../shared/router.js';
import {icon} from '../shared/states.js';
import {plusDays} from '../takings/periods.js';
import {voucherRow} from '../vouchers/vouchers.js';
import {TEMPLATES} from './templates.js';
import {offerTerms} from '../shared/offer-terms.js';

const COST_DAYS = 30;
const STATUSES = {ACTIVE: ['good', 'Running now'], PAUSED: ['warn', 'Paused'], NOT_STARTED: ['', 'Scheduled'], ENDED: ['', 'Ended'], USED_UP: ['', 'Used up']};

export async function offersView({argument: id, query, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const read = (part, parameters = {}) => get(withQuery(`${path}/${part}`, parameters), {signal: leaving});
  const [offers, dishes, vouchers, {delivery}] = await Promise.all([read('offers').catch(unlessUpgrading), read('menu/items'), read('vouchers'), servicesOffered(id, leaving)]);
  const all = [...offers?.items ?? []].reverse().concat(vouchers.items);
  // The list does not wait for the takings, and works without them.
  const takings = offers && all.length > 0 && read('takings', {from: plusDays(today(), 1 - COST_DAYS), to: today()}).catch(() => null);
  const row = each => each.reward ? offerRow(each, costOf(each.id, takings), {id, path: `${path}/offers`, dishes: dishes.items}) : voucherRow(each, costOf(each.code, takings));
  const saved = offers?.items.find(each => each.id === query.get('saved'));
  const starters = offers ? templates(id, all.length === 0, delivery) : notice('info', h('p', {}, 'You can create offers as soon as the update of the service has finished.'));
  return [
    h('div', {class: 'row offers-head'}, h('h1', {}, 'Offers'),
      offers && all.length > 0 && button('New offer', () => starters.querySelector('h2').focus(), {class: 'main', id: 'new-offer', 'data-icon': 'plus'})),
    saved && notice('good', h('p', {id: 'saved'}, `“${typed(saved.name)}” is saved.`)),
    all.length > 0 && h('div', {id: 'offers'}, h('h2', {class: 'unseen'}, 'Your offers'), paged({...vouchers, items: all}, cursor => read('vouchers', {cursor}), row, '')),
    starters,
  ];
}

function unlessUpgrading(problem) {
  if (problem.code !== 'UPGRADE_UNDER_WAY') {
    throw problem;
  }
  return null;
}

const templates = (id, isFirst, delivers) => h('section', {'aria-labelledby': 'templates'},
  h('h2', {id: 'templates', tabindex: -1}, isFirst ? 'Create your first offer' : 'New offer'),
  h('p', {class: 'soft'}, 'Start with the closest one. You can change everything in it.'),
  h('ul', {class: 'plain templates'}, [...TEMPLATES].filter(([template]) => delivers || template !== 'delivery').map(([template, each]) => h('li', {},
    h('a', {class: 'panel', href: address('offer', id, {template}), 'data-template': template},
      icon(each.icon), h('strong', {}, each.title), h('span', {class: 'soft small'}, each.about))))));

/** What an offer has cost. The line keeps its height until the takings have arrived. */
function costOf(offerId, takings) {
  const line = h('p', {class: 'offer-cost'});
  Promise.resolve(takings).then(found => {
    const {orders, discountPence} = found?.offers?.find(each => each.id === offerId) ?? {};
    fill(line, found && (orders ? h('strong', {}, `It cost ${money(discountPence)} on ${plural(orders, 'order')} in the last ${COST_DAYS} days.`)
      : `No completed orders in the last ${COST_DAYS} days.`));
  });
  return line;
}

function offerRow(first, cost, {id, path, dishes}) {
  const element = h('li', {class: 'panel', 'data-offer': first.id});
  const own = `${path}/${encodeURIComponent(first.id)}`;
  const said = h('div');
  const turn = active => trying(said, async () => {
    // This page may have been open for days, and must not undo somebody's edit.
    const {name, code, reward, conditions, hours, combines, showsCode} = (await get(path)).items.find(each => each.id === first.id) ?? first;
    show(await put(own, {name, code, reward, conditions, hours, combines, showsCode, active}));
    element.querySelector('button').focus();
  });
  const erase = async name => {
    if (await confirmed(`Delete “${typed(name)}”?`, 'Existing orders keep their discount. Its uses and customers’ stamps are lost; a paused offer keeps them.', 'Delete', 'Keep')) {
      await trying(said, async () => {
        await remove(own);
        fill(element, h('p', {class: 'soft', tabindex: -1}, `“${typed(name)}” is deleted.`)).firstChild.focus();
      });
    }
  };
  const show = offer => {
    const {name, code, status, active, used, conditions} = offer;
    const [look, state] = status === 'ACTIVE' && offer.hours && !appliesAt({week: offer.hours}, Date.now()) ? ['', 'Outside its hours'] : STATUSES[status];
    const action = (label, what) => ({'data-do': what, 'aria-label': `${label}: ${name}`});
    const switchLabel = active ? 'Pause' : 'Resume';
    return fill(element,
      h('div', {class: 'row'}, h('h3', {}, h('bdi', {}, name)), h('span', {class: `tag ${look}`}, state)),
      h('p', {}, offerTerms(offer, dishes)),
      offer.notOnMenu && notice('warn', h('p', {}, 'A dish or heading of this offer is no longer on your menu. Edit the offer and choose its dishes again.')),
      h('p', {class: 'soft small'}, [used !== undefined && `Uses: ${used} of ${conditions.limit}.`, code && !offer.showsCode && 'Not shown in the shop.'].filter(Boolean).join(' ')),
      cost, fill(said),
      h('p', {class: 'actions'}, h('a', {class: 'button', href: address('offer', id, {offer: offer.id}), ...action('Edit', 'edit')}, 'Edit'),
        status !== 'ENDED' && button(switchLabel, () => turn(!active), {class: 'quiet', ...action(switchLabel, 'pause')}),
        button('Delete', () => erase(name), {class: 'quiet', ...action('Delete', 'delete')})));
  };
  return show(first);
}
