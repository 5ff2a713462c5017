// @ts-check
// The shop's problems: a strip above the operators' pages, and the view with the whole list and the alerts.

import {customerPush} from '../contacts/push.js';
import {saving} from '../restaurants/kitchen-form.js';
import {get, put} from '../shared/api.js';
import {every, field, fill, h, notice} from '../shared/dom.js';
import {plural, when} from '../shared/format.js';
import {address} from '../shared/router.js';
import {PROBLEMS, problemsChanged} from './problem-strip.js';

const LOOK_MILLIS = 10_000;
/** The view that mends a problem, by the beginning of its code. */
const VIEWS = [[/^(NO_BACKUP|KIT|BACKUP|DRILL)/, 'backups', 'Open Backups'], [/^MAIL/, 'mail', 'Open Email'], [/^STRIPE/, 'stripe', 'Open Stripe'], [/^ERASURE/, 'erasures', 'Open Erasures']];

export const needsServe = () => notice('info', h('p', {}, 'This needs a shop that runs with ', h('code', {}, 'grapevine serve'), '.'));

/** @param {Api<'ShopProblem'>} problem */
export function problemCard({code, severity, message, advice, since}) {
  const [, view, label] = VIEWS.find(([codes]) => code.match(codes)) ?? [];
  const card = notice(severity === 'SERIOUS' ? 'bad' : 'warn', h('p', {}, h('strong', {}, message)), h('p', {}, advice),
    h('p', {class: 'small'}, `Since ${when(since)} · `, h('code', {}, code), view && address(view) !== location.hash && [' · ', h('a', {href: address(view)}, label)]));
  return Object.assign(card, {className: `${card.className} problem`});
}

/** @param {{leaving: AbortSignal}} context */
export async function problemsView({leaving}) {
  /** @type {Api<'ShopProblems'>} */
  const first = await get(PROBLEMS, {signal: leaving});
  if (!first.available) {
    return [h('h1', {}, 'Problems and alerts'), needsServe()];
  }
  const list = h('div', {id: 'problems'});
  const howToMail = h('p', {}, 'For emails, ', h('a', {href: address('mail')}, 'connect a mail server'), ' and ',
    h('a', {href: '/#/account', target: '_blank'}, 'add your email address'), '.');
  const reach = h('p', {id: 'alert-reach'});
  let shown = '';
  /** @param {Api<'ShopProblems'>} now */
  const show = ({problems, alerts = {emails: 0, devices: 0}}) => {
    if (shown !== JSON.stringify(problems)) {
      shown = JSON.stringify(problems);
      fill(list, problems.length === 0 ? notice('good', h('p', {}, 'No problems were found.')) : problems.map(problemCard));
      problemsChanged();
    }
    howToMail.hidden = alerts.emails > 0;
    reach.textContent = `Alerts go to ${plural(alerts.emails, 'email address', 'email addresses')} and ${plural(alerts.devices, 'device')}.`;
  };
  show(first);
  every(LOOK_MILLIS, () => get(PROBLEMS, {signal: leaving}).then(show, () => {
    shown = '';
    fill(list, notice('warn', h('p', {}, 'The shop does not answer, so its problems are unknown.')));
  }), leaving);
  return [h('h1', {}, 'Problems and alerts'), list,
    h('div', {class: 'panel editor'}, h('h2', {}, 'Alerts'),
      h('p', {}, 'Every operator is told when a serious problem begins, each day while it lasts, and when it ends.'), reach,
      howToMail, h('p', {}, 'Notifications also arrive while email is failing.'),
      customerPush('Get alerts on this device', 'You will get alerts on this device.')),
    pingForm(first.pingUrl)];
}

function pingForm(url = '') {
  const input = field('Ping address', {id: 'ping-url', inputmode: 'url', autocapitalize: 'none', spellcheck: 'false', value: url}, 'Leave blank for no pings.');
  return saving({
    id: 'ping', label: 'Save address', beside: null, read: () => ({url: input.input.value}),
    /** @type {(wanted: {url: string}) => Promise<string>} */
    save: async wanted => {
      const {pingUrl} = await put('/v1/office/ping', wanted);
      problemsChanged();
      return pingUrl ? 'Saved. The pings begin within a minute, unless a problem is serious.' : 'Saved. The shop sends no pings.';
    },
  }, h('h2', {}, 'If the whole shop is down'),
  h('p', {}, 'A shop that is down cannot tell you. A service such as Healthchecks or Uptime Kuma can: the shop calls its address every minute while no problem is serious, ',
    'and the service alerts you when the calls stop.'), input);
}
