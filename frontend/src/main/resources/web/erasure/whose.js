// Says whose data a view is about: the account's, or that of this browser's guest.

import {account} from '../shared/api.js';
import {h} from '../shared/dom.js';
import {address} from '../shared/router.js';

/** @param view where a login leads back to */
export const whoseData = view => h('p', {id: 'whose'}, account()
  ? ['This is about the account ', h('strong', {}, h('bdi', {}, account().name)), '.']
  : ['This is about what was done in this browser without an account. If you have an account, ',
    h('a', {href: address('login', view), id: 'log-in'}, 'log in'), ' first.']);
