// The page that links in emails open: /mail#/order/SECRET, and likewise for confirm and stop. None of them needs a login.

import {stepsOf} from './orders/steps.js';
import {ask, get, post, wait} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {brandAs, brandAsOnlyShop, brandName} from './shared/brand.js';
import {callLine} from './shared/dish-facts.js';
import {button, field, fill, h, notice, submitted, trying} from './shared/dom.js';
import {isOver, statusText} from './shared/format.js';
import {t, tParts} from './shared/i18n.js';
import {address, progress, start} from './shared/router.js';
import {creditNotePaper, receiptPaper} from './takings/receipt-paper.js';

const REFRESH_MILLIS = 20_000;

async function orderView({argument: secret, leaving}) {
  const look = () => ask('/v1/mail-links/order', {secret}, {signal: leaving});
  const news = h('div', {id: 'news', role: 'status'});
  const live = h('p', {class: 'soft small'});
  const paper = h('div', {tabindex: -1});
  let now;
  try {
    now = await look();
  } catch (problem) {
    return problem.code === 'LINK_GONE' ? goneView(problem) : Promise.reject(problem);
  }
  const [isOwn] = await Promise.all([isOwnOrder(now.receipt.orderId, leaving), brandAs(now.restaurantId, now.restaurantName)]);
  if (isOwn) {
    location.replace(`/${address('order', now.receipt.orderId)}`);
    return progress();
  }
  const elsewhere = h('p', {class: 'hint'}, tParts('To cancel or message the restaurant, open {{orders}} on the device you ordered from, or log in.',
    {orders: h('a', {href: '/#/orders'}, t('your orders'))}));
  // One paper is shown at a time, so that each prints on its own.
  const showReceipt = () => fill(paper, receiptPaper(now.receipt, 'h2'),
    h('p', {class: 'actions', id: 'credit-notes'}, now.creditNotes?.map(note => opener(t('Credit note {{number}}', {number: note.number}), () => showNote(note)))));
  const showNote = note => fill(paper, creditNotePaper(note, now.receipt, opener(t('View receipt'), showReceipt), 'h2'));
  const opener = (label, open) => button(label, () => (open(), paper.focus()), {class: 'quiet'});
  let shown = '';
  const show = () => {
    elsewhere.hidden = isOver(now.receipt.status);
    live.textContent = isOver(now.receipt.status) ? '' : t('This page updates automatically.');
    if (shown !== JSON.stringify(now)) {
      shown = JSON.stringify(now);
      fill(news, h('p', {}, h('strong', {}, statusText(now.receipt.status))), stepsOf(now.service, now.receipt.status, now.reached),
        now.reason && h('p', {}, tParts('Reason: {{reason}}', {reason: h('bdi', {}, now.reason)})),
        now.expected && h('p', {}, now.expected), h('p', {}, now.money), contact(now.phone));
      showReceipt();
    }
  };
  const follow = async () => {
    while (!isOver(now.receipt.status) && !leaving.aborted) {
      await wait(REFRESH_MILLIS, leaving);
      try {
        now = await look();
        show();
      } catch {
        live.textContent = t('Updates paused. Reconnecting…');
      }
    }
  };
  show();
  follow();
  return [
    h('h1', {}, tParts('Order {{number}} at {{restaurant}}', {number: now.receipt.number, restaurant: h('bdi', {}, now.restaurantName)})), news, live, elsewhere, paper,
  ];
}

const contact = phone => callLine(phone, {id: 'contact'});

/** Without the order, only a shop of one restaurant knows whom to call. */
async function goneView(problem) {
  const profile = await brandAsOnlyShop();
  return [h('h1', {}, t('Your link')), notice('bad', h('p', {id: 'gone'}, problem.message)), contact(profile?.phone)];
}

/** Whether it is among the last orders of this browser. Their own page can do more than this one. */
const isOwnOrder = (id, signal) => get('/v1/orders', {signal, patience: 0}).then(({items}) => items.some(order => order.id === id), () => false);

const branded = view => async context => {
  await brandAsOnlyShop();
  return view(context);
};

function confirmView({argument: secret}, isOfAccount) {
  const password = isOfAccount && field(t('Your password'), {id: 'password', type: 'password', required: true, autocomplete: 'current-password'},
    t('We need to check that the account is yours. This address will get its security warnings and, unless you are an operator of this site, its password reset links.'));
  const said = h('div', {'aria-live': 'assertive'});
  const press = button(t('Confirm my address'), () => trying(said, async () => {
    if (form.reportValidity()) {
      await post('/v1/mail-links/confirm', {secret, ...(password && {password: password.input.value})});
      fill(form, notice('good', h('p', {}, t('Your email address is confirmed.'))), h('p', {}, h('a', {href: '/', class: 'button'}, t('Order food'))));
    }
  }), {class: 'main', id: 'confirm'});
  const form = h('form', {onsubmit: submitted(() => press.click())},
    h('p', {}, t('Only confirm if you entered this address on this site yourself.')), password, said, h('p', {class: 'actions'}, press));
  return [h('h1', {}, t('Confirm your email address')), form];
}

function stopView({argument: secret}) {
  const said = h('div', {id: 'said', 'aria-live': 'polite'});
  const choice = (label, stopped, done, attributes) => button(label, () => trying(said, async () => {
    await post('/v1/mail-links/stop', {secret, stopped});
    fill(said, notice('good', h('p', {}, done)));
  }), attributes);
  return [
    h('h1', {}, t('Unsubscribe from emails')),
    h('p', {}, t('We will stop sending order emails to this address, no matter who enters it. If it is the confirmed address of an account, you will still get password reset links.')),
    h('p', {class: 'actions'},
      choice(t('Unsubscribe'), true, t('You are unsubscribed. Keep this link in case you want to resubscribe.'), {class: 'main', id: 'stop'}),
      choice(t('Resubscribe'), false, t('You are subscribed to our emails.'), {class: 'quiet', id: 'allow'})),
    said,
  ];
}

startBanner(document.getElementById('banner'));
start(document.getElementById('main'), {
  '': () => [h('h1', {}, t('Your link')), notice('info', h('p', {}, t('This link is incomplete. Open the email again and use the whole link.')))],
  order: orderView,
  confirm: branded(context => confirmView(context, false)),
  'confirm-account': branded(context => confirmView(context, true)),
  stop: branded(stopView),
}, brandName);
