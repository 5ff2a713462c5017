// The view for logging in, and for the account.

import {account} from '../shared/api.js';
import {h} from '../shared/dom.js';
import {kitchens, recheckRights} from '../shared/rights.js';
import {address, go} from '../shared/router.js';
import {loginForm, whoIsIn} from './login.js';

const WORK = {RESTAURANT: ['/kitchen', 'To your kitchen'], COURIER: ['/courier', 'To your deliveries'], OPERATOR: ['/cluster', 'To the cluster']};

export async function accountView({again, leaving}) {
  const me = account();
  if (!me) {
    return [
      h('h1', {}, 'Log in or sign up'),
      h('p', {class: 'soft'}, 'You can order without an account. With an account you see your orders on all your devices, including those you placed here as a guest.'),
      loginForm({done: () => leaving.aborted || go(address('orders'))}),
    ];
  }
  await recheckRights();
  const work = new Set([WORK[me.role], kitchens().length > 0 && WORK.RESTAURANT].filter(Boolean));
  return [
    h('h1', {}, 'Your account'), whoIsIn(again),
    h('ul', {}, h('li', {}, h('a', {href: address('orders')}, 'Your orders')), h('li', {}, h('a', {href: address('favourites')}, 'Your favourites')),
      [...work].map(([href, label]) => h('li', {}, h('a', {href}, label)))),
  ];
}
