// A line that says whose data a view covers: the logged-in account's, or that of the guest who uses this browser.

import {account} from '../shared/api.js';
import {h} from '../shared/dom.js';
import {address} from '../shared/router.js';

/** @param view where a login leads back to */
export const whoseData = view => h('p', {id: 'whose'}, account()
  ? ['This applies to the account ', h('strong', {}, h('bdi', {}, account().name)), '.']
  : ['This applies to your activity as a guest in this browser. If you have an account, ',
    h('a', {href: address('login', view), id: 'log-in'}, 'log in'), ' first.']);
