// The operator's list of erasures, with what each one is waiting for.

import {revocationOffer} from '../accounts/operators.js';
import {followErasure, progressUrl, STAGES} from '../erasure/progress.js';
import {get, withQuery} from '../shared/api.js';
import {field, fill, h} from '../shared/dom.js';
import {fullDate} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {publicOrigin} from '../shared/link-box.js';
import {paged} from '../shared/paged.js';
import {address, go} from '../shared/router.js';
import {doubtedDateNotice} from './date.js';
import {retentionHint} from './retention.js';

/** With an erasure's id, it follows only that one. */
export async function erasuresView({argument: id, query, leaving}) {
  if (id) {
    return [h('h1', {}, t('Erasure')), query.get('role') === 'OPERATOR' && revocationOffer(), await followed(id, leaving),
      h('p', {}, h('a', {href: address('erasures')}, t('All erasures')))];
  }
  const page = cursor => get(withQuery('/v1/erasures', {cursor}), {signal: leaving});
  const [first, settings] = await Promise.all([page(), get('/v1/settings', {signal: leaving})]);
  const row = erasure => h('li', {class: 'panel ticket', 'data-id': erasure.id}, card(erasure),
    h('p', {}, h('a', {href: address('erasures', erasure.id)}, erasure.stage === 'COMPLETE' ? t('Details') : t('View progress'))));
  return [h('h1', {}, t('Erasures')), h('div', {class: 'editor'}, doubtedDateNotice(leaving), retentionHint(settings), dataRequestForm(),
    h('section', {id: 'erasures'}, h('h2', {}, t('Erasure history')),
      h('p', {class: 'soft small'}, tParts('Most recently updated first. The {{log}} lists the erasures that operators requested.',
        {log: h('a', {href: address('record', '', {kind: 'ERASURE'})}, t('audit log'))})),
      paged(first, page, row, t('Nothing has been erased yet.'))))];
}

/** The search shows no deleted accounts, but their data is still there. */
function dataRequestForm() {
  const name = field(t('Username'), {id: 'letter-account', required: true, maxlength: 100, autocomplete: 'off'}, t('You can enter the username of a deleted account.'));
  const open = view => event => {
    event.preventDefault();
    form.reportValidity() && go(address(view, '', {account: name.input.value.trim()}));
  };
  const form = h('form', {class: 'panel', onsubmit: open('data')}, h('h2', {}, t('Handle a data request')),
    h('p', {}, tParts('People can view and erase their own data under {{privacy}}. If they ask you, respond within a month, and verify their identity first.',
      {privacy: h('a', {href: '/privacy'}, t('Privacy'))}), ' ',
    tParts('For a guest or a telephone customer, {{find}}.', {find: h('a', {href: address('find', '', {days: '3660'})}, t('find their orders'))})),
    name, h('p', {class: 'actions'}, h('button', {type: 'submit', class: 'main'}, t('Show their data')),
      h('button', {type: 'button', class: 'quiet', id: 'letter-erase', onclick: open('erase')}, t('Erase…'))));
  return form;
}

async function followed(id, leaving) {
  const news = h('div', {class: 'panel ticket', id: 'erasure', role: 'status'});
  const live = h('p', {class: 'soft small'});
  const {kind} = await followErasure(id, leaving, live, (erasure, hasChanged) => hasChanged && fill(news, card(erasure)));
  const url = await publicOrigin() + progressUrl(id);
  return h('div', {class: 'editor'}, h('h2', {}, t('Progress')), news, live, kind === 'PERSON' && h('p', {class: 'ticket'},
    t('Include this link in your reply. It shows the progress, needs no login and shows no personal details.'), ' ', h('a', {href: url, id: 'for-the-answer'}, url)));
}

function card({kind, stage, askedAt, completedAt, orders, missing, openOrders}) {
  const isComplete = stage === 'COMPLETE';
  return [
    h('h3', {}, kind === 'RETENTION' ? t('Old orders (retention period)') : t('Erasure request'), h('span', {class: `tag ${isComplete ? 'good' : 'warn'}`}, STAGES[stage])),
    h('p', {class: 'soft'}, [t('Requested on {{time}}', {time: fullDate(askedAt)}),
      isComplete && (completedAt ? t('completed on {{time}}', {time: fullDate(completedAt)}) : t('completed by a restore')),
      isComplete ? t('removed from {{count}} orders', {count: orders}) : t('removed from {{count}} orders so far', {count: orders})].filter(Boolean).join(' · ')),
    openOrders.length > 0 && [h('p', {}, t('Waiting for {{count}} open orders.', {count: openOrders.length}), ' ',
      t('The erasure stops waiting for an order seven days after it was due.')),
      h('ul', {}, openOrders.map((id, index) => h('li', {}, h('a', {href: address('find', '', {q: id})}, t('Open order {{number}}_unfinished', {number: index + 1})))))],
    missing.length > 0 && h('p', {}, tParts('Waiting for {{servers}}. That usually takes moments. If a server is off, start it. If it is permanently lost, retire it.',
      {servers: h('strong', {}, missing.join(', '))}), ' ',
      h('a', {href: '/cluster'}, t('View cluster status'))),
  ];
}
