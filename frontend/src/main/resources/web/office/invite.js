// Creates and withdraws invitation links for restaurant owners and operators.

import {loadAccess} from '../accounts/access-entries.js';
import {operatorList} from '../accounts/operators.js';
import {h} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';
import {openInvitations} from '../shared/invitations.js';
import {runsOneRestaurant} from '../shared/places.js';
import {address} from '../shared/router.js';
import {action, issued, saying} from './parts.js';

export async function inviteView({leaving}) {
  const access = await loadAccess([undefined], leaving);
  const invitations = openInvitations(undefined, leaving, access);
  // The invitation must be shown even if its note cannot be read.
  const refresh = () => access.refresh().catch(() => {}).then(invitations.refresh);
  return [
    h('h1', {}, t('Invite')), !await runsOneRestaurant() && ownerInvitation(refresh),
    invitation('OPERATOR', t('An operator'), t('Join our Grapevine site as an operator.'),
      t('Like you, operators can view any order, reset any password and change the settings.'), refresh),
    invitations, operatorList(access),
    h('p', {class: 'soft'}, t('Owners invite their managers, cooks and drivers in the kitchen, under Settings.')),
  ];
}

export const ownerInvitation = onInvited => invitation('OWNER', t('The owner of a new restaurant'), t('Open your restaurant on Grapevine.'),
  tParts('The invited owner creates an account and adds the restaurant. If it is already listed, {{find}} and invite its owner there.',
    {find: h('a', {href: address('find')}, t('find it_restaurant'))}), onInvited);

function invitation(purpose, title, message, text, onInvited) {
  const said = saying();
  return h('section', {class: 'panel editor', id: `invite-${purpose.toLowerCase()}`}, h('h2', {}, title), h('p', {}, text),
    h('p', {}, action(t('Create invitation link'), 'invite', said, () => issued({purpose}, message).finally(onInvited))), said);
}
