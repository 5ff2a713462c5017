// The view in which people erase their own data.

import {account, newKey, post} from '../shared/api.js';
import {button, confirmed, field, fill, h, notice} from '../shared/dom.js';
import {beginForgetting} from '../shared/forgetting.js';
import {address, go} from '../shared/router.js';
import {whatStays} from './statement.js';
import {whoseData} from './whose.js';

export function eraseView() {
  const me = account();
  return [
    h('h1', {}, 'Erase my data'), whoseData('erase'),
    h('section', {id: 'goes'}, h('h2', {}, 'What goes'), h('ul', {}, [
      'Your name, address, phone number and notes, from all your orders. You can then no longer open those orders or their receipts.',
      'Your messages, reviews, favourites, e-mail address and notifications.',
      me && 'Your account, with its name and its saved addresses.',
      me && me.role !== 'CUSTOMER' && 'All rights that this account has for its work.',
      'What this site has stored about you in this browser.',
    ].filter(Boolean).map(line => h('li', {}, line)))),
    whatStays(),
    eraseForm(me),
  ];
}

function eraseForm(me) {
  const password = me && field('Your password', {id: 'password', type: 'password', required: true, autocomplete: 'current-password'});
  const said = h('div', {id: 'said', 'aria-live': 'assertive'});
  let key = newKey();
  const press = button('Erase my data', async () => {
    password?.say('');
    fill(said);
    if (!form.reportValidity() || !await confirmed('Erase your data for good?', 'Nobody can undo this.', 'Yes, erase it', 'No, keep it')) {
      return;
    }
    try {
      const erasure = await post('/v1/erasures', me ? {password: password.input.value} : {}, {key});
      beginForgetting(erasure, me);
      go(address('erasure', erasure.id), {replace: true});
    } catch (problem) {
      key = problem.isOpen ? key : newKey();
      if (password && problem.document?.pointer === '/password') {
        password.say(problem.message);
        password.input.focus();
      } else {
        fill(said, notice('bad', h('p', {}, problem.isOpen ? 'We do not know yet whether it has begun. Press again to find out.' : problem.message)));
      }
    }
  }, {type: 'submit', class: 'main', id: 'erase-now'});
  const form = h('form', {class: 'panel', onsubmit: event => event.preventDefault()},
    h('p', {}, 'Open orders finish first, and you can follow them until then. If you want a copy, ', h('a', {href: address('data')}, 'download your data'), ' before you go on.'),
    // Tells a password manager which of its entries is wanted.
    me && h('input', {hidden: true, autocomplete: 'username', value: me.name}),
    password, said, h('p', {class: 'actions'}, press));
  return form;
}
