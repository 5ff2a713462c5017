// The link to /privacy beside a form. It opens another tab, so that nothing that was typed is lost.

import {h} from './dom.js';

export const privacyLink = () =>
  h('p', {class: 'soft small privacy-link'}, h('a', {href: '/privacy', target: '_blank'}, 'How we use your data'));
