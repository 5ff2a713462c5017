// The staff view, in which the owner invites staff, changes their roles and removes them.

import {get, post, put, remove} from '../shared/api.js';
import {button, complaint, confirmed, field, fill, h, notice, radio} from '../shared/dom.js';
import {typed} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';
import {openInvitations} from '../shared/invitations.js';
import {linkBox, publicOrigin} from '../shared/link-box.js';
import {runsOneRestaurant} from '../shared/places.js';
import {address} from '../shared/router.js';
import {saving} from './kitchen-form.js';

const JOBS = {
  COOK: {
    title: t('Cook'),
    does: role => tParts('{{role}}: accepts and prepares orders, marks dishes as sold out and can pause orders', {role}),
    given: name => t('{{name}} is now a cook.', {name}),
    send: t('Send this link to the new cook.'),
    join: name => t('Join {{name}} as a cook.', {name}),
  },
  MANAGER: {
    title: t('Manager'),
    does: role => tParts('{{role}}: also changes the menu, prices and hours, and sees the takings', {role}),
    given: name => t('{{name}} is now a manager.', {name}),
    send: t('Send this link to the new manager.'),
    join: name => t('Join {{name}} as a manager.', {name}),
  },
  DRIVER: {
    title: t('Driver'),
    does: role => tParts('{{role}}: delivers orders, and sees the customer’s address only until the order is delivered', {role}),
    given: name => t('{{name}} is now a driver.', {name}),
    send: t('Send this link to the new driver.'),
    join: name => t('Join {{name}} as a driver.', {name}),
  },
};

export async function staffView({argument: id, leaving}) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const [restaurant, {items}] = await Promise.all([get(path, {signal: leaving}), get(`${path}/staff`, {signal: leaving})]);
  const pathOf = name => `${path}/staff/${encodeURIComponent(name)}`;
  const people = peopleList(items, pathOf, () => get(`${path}/staff`, {signal: leaving}));
  const invitations = openInvitations(id, leaving);
  return [h('h1', {}, t('Staff')), people.element, inviting(restaurant, invitations.refresh), invitations,
    !await runsOneRestaurant() && takingOn(id, pathOf, people.show)];
}

/** Returns {element, show(people)}. */
function peopleList(first, pathOf, ask) {
  const list = h('ul', {class: 'plain', id: 'people'});
  const said = h('div', {id: 'people-said', 'aria-live': 'polite', tabindex: -1});
  let now = first;
  const show = people => {
    now = people;
    fill(list, people.length === 0 ? h('li', {class: 'none'}, t('No staff yet. Everyone you invite gets their own username and password.')) : people.map(row));
  };
  const change = async (work, done) => {
    try {
      show((await work()).items);
      fill(said, done && notice('good', h('p', {}, done)));
    } catch (problem) {
      show(now);
      fill(said, complaint(problem));
    }
    // The row that had the focus is replaced.
    done && said.focus();
  };
  const row = ({name, job}) => {
    const jobs = h('select', {'aria-label': t('Role of {{name}}', {name}), onchange: () => (save.hidden = jobs.value === job)},
      Object.keys(JOBS).map(value => h('option', {value, selected: value === job}, JOBS[value].title)));
    // Not on change: with a keyboard, each job on the way would be given.
    const save = button(t('Save'), () => change(() => put(pathOf(name), {job: jobs.value}), JOBS[jobs.value].given(typed(name))),
      {class: 'main', hidden: true, 'data-do': 'save', 'aria-label': t('Save the role of {{name}}', {name})});
    const dismiss = async () => {
      const text = [t('This person will lose access within seconds.'), job === 'DRIVER' && t('Unassign any orders they still have.')].filter(Boolean).join(' ');
      if (await confirmed(t('Remove {{name}}?', {name: typed(name)}), text, t('Remove'), t('Keep'))) {
        await change(() => remove(pathOf(name)), t('{{name}} no longer works here.', {name: typed(name)}));
      }
    };
    return h('li', {class: 'person', 'data-person': name}, h('strong', {}, h('bdi', {}, name)), h('span', {class: 'field'}, jobs), save,
      button(t('Remove'), dismiss, {class: 'quiet', 'data-do': 'remove', 'aria-label': t('Remove {{name}}', {name})}));
  };
  show(first);
  return {
    show,
    element: h('section', {class: 'panel editor'},
      h('div', {class: 'row'}, h('h2', {}, t('Your team')), button(t('Refresh'), () => change(ask), {class: 'quiet tiny', id: 'refresh-people'})), list, said),
  };
}

function inviting({id, name}, onInvited) {
  const jobs = h('fieldset', {}, h('legend', {}, t('Role')), Object.entries(JOBS).map(([value, {title, does}], index) => radio(h('span', {}, does(h('strong', {}, title))),
    {name: 'job', value, checked: index === 0})));
  return saving({
    id: 'invite', label: t('Create invitation link'),
    read: () => ({purpose: 'STAFF', restaurantId: id, job: jobs.querySelector(':checked').value}),
    save: async (wanted, key) => [JOBS[wanted.job].send,
      linkBox(await publicOrigin(), await post('/v1/links', wanted, {key}).finally(onInvited), JOBS[wanted.job].join(typed(name)))],
  }, h('h2', {}, t('Invite a team member')), jobs);
}

function takingOn(id, pathOf, show) {
  const name = field(t('Courier’s username'), {id: 'courier-name', required: true, autocomplete: 'off', autocapitalize: 'off'},
    t('Check the username with the courier, because your drivers can see your customers’ addresses.'));
  return saving({
    id: 'take-on', label: t('Add as a driver'),
    read() {
      const wanted = name.input.value.trim();
      name.say(wanted ? '' : t('This is required.'));
      return wanted || null;
    },
    save: async (wanted, key) => {
      show((await put(pathOf(wanted), {job: 'DRIVER'}, {key})).items);
      name.input.value = '';
      return t('{{name}} is now one of your drivers.', {name: typed(wanted)});
    },
  }, h('h2', {}, t('Add a registered courier as a driver')), name,
  h('p', {class: 'hint'}, h('a', {href: address('terms', id)}, t('Choose whether public couriers deliver for you too'))));
}
