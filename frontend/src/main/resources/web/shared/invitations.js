// Lists the invitation links that can still be used, each with a button that withdraws it.

import {get, remove, withQuery} from './api.js';
import {button, complaint, confirmed, fill, h, notice} from './dom.js';
import {when} from './format.js';
import {t, tParts} from './i18n.js';
import {paged} from './paged.js';

const ROLES = {COOK: t('Cook'), MANAGER: t('Manager'), DRIVER: t('Driver'), OWNER: t('Owner'), OPERATOR: t('Operator')};

/**
 * Returns a section with refresh(), which reads the list again.
 *
 * @param restaurantId whose staff is invited; undefined for the invitations of owners and operators
 * @param access says who made each invitation: see loadAccess
 */
export function openInvitations(restaurantId, leaving, access) {
  const list = h('div');
  const said = h('div', {id: 'invitations-said', 'aria-live': 'polite', tabindex: -1});
  const page = cursor => get(withQuery('/v1/invitations', {restaurantId, cursor}), {signal: leaving});
  let reads = 0;
  const refresh = async () => {
    const read = ++reads;
    const shown = await page().then(first => paged(first, page, row, t('No open invitations.')), complaint);
    // A slow answer must not replace a later one.
    read === reads && fill(list, shown);
  };
  const withdraw = async id => {
    if (!await confirmed(t('Withdraw this invitation?'), t('Its link will stop working at once.'), t('Withdraw'), t('Keep'))) {
      return;
    }
    try {
      await remove(`/v1/invitations/${id}`);
      document.querySelector(`.link-box[data-link="${id}"]`)?.parentElement.replaceChildren();
      fill(said, notice('good', h('p', {}, t('The invitation is withdrawn.'))));
    } catch (problem) {
      fill(said, complaint(problem));
    }
    await refresh();
    // The row that had the focus is replaced.
    said.focus();
  };
  const row = ({id, purpose, job, restaurantName, expiresAt}) => {
    const role = ROLES[job ?? (purpose === 'OWNER' ? purpose : 'OPERATOR')];
    const time = when(expiresAt);
    const parts = {role: h('strong', {}, role), time};
    return h('li', {class: 'actions', 'data-invitation': id},
      h('span', {}, !job && restaurantName ? tParts('{{role}} of {{restaurant}}, valid until {{time}}', {...parts, restaurant: h('bdi', {}, restaurantName)})
        : tParts('{{role}}, valid until {{time}}', parts), h('br'), access.note('INVITATION', id)),
      button(t('Withdraw'), () => withdraw(id),
        {class: 'quiet', 'data-do': 'withdraw', 'aria-label': t('Withdraw the invitation: {{role}}, valid until {{time}}', {role, time})}));
  };
  refresh();
  return Object.assign(h('section', {class: 'panel editor', id: 'invitations'}, h('h2', {}, t('Open invitations')), list, said), {refresh});
}
