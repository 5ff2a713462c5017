// Creates and withdraws invitation links for restaurant owners and operators.

import {h} from '../shared/dom.js';
import {openInvitations} from '../shared/invitations.js';
import {runsOneRestaurant} from '../shared/places.js';
import {address} from '../shared/router.js';
import {action, issued, saying} from './parts.js';

export async function inviteView({leaving}) {
  const invitations = openInvitations(undefined, leaving);
  return [
    h('h1', {}, 'Invite'), !await runsOneRestaurant() && ownerInvitation(invitations.refresh),
    invitation('OPERATOR', 'An operator', 'Join our Grapevine site as an operator.',
      'Like you, operators can view any order, reset any password and change the settings.', invitations.refresh),
    invitations,
    h('p', {class: 'soft'}, 'Owners invite their managers, cooks and drivers in the kitchen, under Settings.'),
  ];
}

export const ownerInvitation = onInvited => invitation('OWNER', 'The owner of a new restaurant', 'Open your restaurant on Grapevine.',
  ['The invited owner creates an account and adds the restaurant. If it is already listed, ', h('a', {href: address('find')}, 'find it'), ' and invite its owner there.'], onInvited);

function invitation(purpose, title, message, text, onInvited) {
  const said = saying();
  return h('section', {class: 'panel editor', id: `invite-${purpose.toLowerCase()}`}, h('h2', {}, title), h('p', {}, text),
    h('p', {}, action('Create invitation link', 'invite', said, () => issued({purpose}, message).finally(onInvited))), said);
}
