// The erasures of the cluster, and what each of them waits for.

import {followErasure, progressUrl, STAGES} from '../erasure/progress.js';
import {get, withQuery} from '../shared/api.js';
import {field, fill, h} from '../shared/dom.js';
import {fullDate, plural} from '../shared/format.js';
import {paged} from '../shared/paged.js';
import {address, go} from '../shared/router.js';
import {retentionHint} from './retention.js';

/** With an erasure's id, it follows only that one. */
export async function erasuresView({argument: id, leaving}) {
  if (id) {
    return [h('h1', {}, 'Erasure'), await followed(id, leaving), h('p', {}, h('a', {href: address('erasures')}, 'All erasures'))];
  }
  const page = cursor => get(withQuery('/v1/erasures', {cursor}), {signal: leaving});
  const [first, settings] = await Promise.all([page(), get('/v1/settings', {signal: leaving})]);
  const row = erasure => h('li', {class: 'panel ticket', 'data-id': erasure.id}, card(erasure),
    h('p', {}, h('a', {href: address('erasures', erasure.id)}, erasure.stage === 'COMPLETE' ? 'Details' : 'Follow it')));
  return [h('h1', {}, 'Erasures'), h('div', {class: 'editor'}, retentionHint(settings), letterForm(),
    h('section', {id: 'erasures'}, h('h2', {}, 'So far'),
      h('p', {class: 'soft small'}, 'The one that has changed last comes first. The ', h('a', {href: address('record', '', {kind: 'ERASURE'})}, 'record'), ' has those that an operator asked for.'),
      paged(first, page, row, 'Nothing has been erased yet.')))];
}

/** The search shows no deleted accounts, but their data is still there. */
function letterForm() {
  const name = field('Name of the account', {id: 'letter-account', required: true, maxlength: 100, autocomplete: 'off'}, 'It can be a deleted one.');
  const open = view => event => {
    event.preventDefault();
    form.reportValidity() && go(address(view, '', {account: name.input.value.trim()}));
  };
  const form = h('form', {class: 'panel', onsubmit: open('data')}, h('h2', {}, 'Somebody has written to you'),
    h('p', {}, 'People can see and erase their own data on the page ', h('a', {href: '/privacy'}, 'Privacy'), '. If they ask you, answer within a month, ',
      'and make sure first that they are who they say. For a guest or a caller, ', h('a', {href: address('find', '', {days: '3660'})}, 'find their orders'), '.'),
    name, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, 'Show their data'),
      h('button', {type: 'button', class: 'quiet', id: 'letter-erase', onclick: open('erase')}, 'Erase …')));
  return form;
}

async function followed(id, leaving) {
  const news = h('div', {class: 'panel ticket', id: 'erasure', role: 'status'});
  const live = h('p', {class: 'soft small'});
  const {kind} = await followErasure(id, leaving, live, (erasure, hasChanged) => hasChanged && fill(news, card(erasure)));
  const url = new URL(progressUrl(id), location.href).href;
  return h('div', {class: 'editor'}, h('h2', {}, 'How far it is'), news, live, kind === 'PERSON' && h('p', {class: 'ticket'},
    'For your answer: this address shows how far it is. It needs no login, and names nobody. ', h('a', {href: url, id: 'for-the-answer'}, url)));
}

function card({kind, stage, askedAt, completedAt, orders, missing, openOrders}) {
  const isComplete = stage === 'COMPLETE';
  return [
    h('h3', {}, kind === 'RETENTION' ? 'Old orders, by retention' : 'A person', h('span', {class: `tag ${isComplete ? 'good' : 'warn'}`}, STAGES[stage])),
    h('p', {class: 'soft'}, [`Asked for on ${fullDate(askedAt)}`, isComplete && (completedAt ? `complete on ${fullDate(completedAt)}` : 'completed by a restore'),
      `removed from ${plural(orders, 'order')}${isComplete ? '' : ' so far'}`].filter(Boolean).join(' · ')),
    openOrders.length > 0 && [h('p', {}, `It waits for ${plural(openOrders.length, 'open order')}. An order that is still open seven days after it was due is not waited for.`),
      h('ul', {}, openOrders.map((id, index) => h('li', {}, h('a', {href: address('find', '', {q: id})}, `Open order ${index + 1}`))))],
    missing.length > 0 && h('p', {}, 'It waits for ', h('strong', {}, missing.join(', ')), '. That usually takes moments. Start a server that is off, or retire one that is lost. ',
      h('a', {href: '/cluster'}, 'Watch the cluster')),
  ];
}
