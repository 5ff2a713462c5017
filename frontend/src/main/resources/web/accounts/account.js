// The customer's account view: the login form for guests, or links and settings for a logged-in customer.

import {addressList} from '../contacts/addresses.js';
import {emailPanel} from '../contacts/email.js';
import {account} from '../shared/api.js';
import {h} from '../shared/dom.js';
import {t} from '../shared/i18n.js';
import {kitchens, recheckRights} from '../shared/rights.js';
import {address, go} from '../shared/router.js';
import {loginForm, whoIsIn} from './login.js';
import {secondFactorPanel} from './second-factor.js';

const WORK = {
  RESTAURANT: ['/kitchen', t('Go to your kitchen'), 'pot'], COURIER: ['/courier', t('Go to your deliveries'), 'bike'], OPERATOR: ['/office', t('Go to the office'), 'home'],
};

export async function accountView({again, leaving, query}) {
  const me = account();
  // The order that a customer was watching when their login ended. Somebody else may log in next.
  const ownOrder = () => account()?.id === query.get('of') && query.get('order');
  if (ownOrder()) {
    return go(address('order', ownOrder()), {replace: true});
  }
  if (!me) {
    return [
      h('h1', {}, t('Log in or sign up')),
      h('p', {class: 'soft'}, t('You can order without an account. With an account you can see your orders on all your devices, including those you placed here as a guest.')),
      loginForm({done: (_, hasAddress) => leaving.aborted || (ownOrder() ? again() : go(address(hasAddress ? 'account' : 'orders')))}),
    ];
  }
  const item = ([href, label, icon]) => h('li', {}, h('a', {href, 'data-icon': icon}, label));
  const links = h('ul', {class: 'panel ways-on'},
    [[address('orders'), t('Your orders'), 'receipt'], [address('favourites'), t('Your favourites'), 'heart'], ['/privacy', t('View or erase your data'), 'info'], WORK[me.role]].filter(Boolean).map(item));
  // Not awaited, because logging out must work without a connection.
  recheckRights().then(() => me.role !== 'RESTAURANT' && kitchens().length > 0 && links.append(item(WORK.RESTAURANT)));
  return h('div', {class: 'account'}, h('h1', {}, t('Your account')), whoIsIn(again), links, emailPanel(me, leaving), addressList(leaving), secondFactorPanel(leaving));
}
