// @ts-check
// Lists the site's operators, and removes one.

import {account, remove} from '../shared/api.js';
import {button, confirmed, fill, h, notice, trying} from '../shared/dom.js';
import {isAvailable} from '../shared/features.js';
import {typed} from '../shared/format.js';
import {t, tParts} from '../shared/i18n.js';

/** @param {string | undefined} name the account that is to be deleted */
export const confirmedDeletion = name =>
  confirmed(
    t('Delete {{name}}?', {name: typed(name)}),
    t('Nobody will be able to log in to this account again. This cannot be undone. Its data is kept until it is erased.'),
    t('Delete account'),
    t('Keep account'),
  );

/** For the moment when an operator is removed. */
export const revocationOffer = () =>
  h(
    'div',
    {id: 'revocation-offer'},
    notice(
      'warn',
      h(
        'p',
        {},
        t('This operator may still have an emergency kit, which gives full control of the shop.'),
        ' ',
        h('a', {href: '/office#/backups'}, t('Revoke the kit')),
      ),
    ),
  );

/**
 * Until an upgrade has finished, the oldest accounts have no entry, so the hint leads to the office's search.
 *
 * @param {import('./access-entries.js').Access} access with the entries of the whole site
 */
export function operatorList(access) {
  const list = h('ul', {class: 'plain'});
  const said = h('div', {'aria-live': 'polite', tabindex: -1});
  /** @param {string} name */
  const removing = async name =>
    (await confirmedDeletion(name)) &&
    trying(fill(said), async () => {
      await remove(`/v1/accounts/${encodeURIComponent(name)}`);
      fill(said, notice('good', h('p', {}, t('{{name}} has been deleted.', {name: typed(name)}))), revocationOffer()).focus();
      // The offer must stay even if the list cannot be read again.
      await access.refresh().catch(() => {});
    });
  /** @param {import('./access-entries.js').Entry} entry */
  const row = ({id, name = ''}) =>
    h(
      'li',
      {'data-operator': name},
      h('div', {}, h('strong', {}, h('bdi', {}, name)), ' ', access.note('OPERATOR', id)),
      id !== account()?.id &&
        button(t('Remove'), () => removing(name), {
          class: 'quiet',
          'data-do': 'remove',
          'aria-label': t('Remove: {{name}}', {name: typed(name)}),
        }),
    );
  const show = () =>
    fill(
      list,
      access
        .entries()
        .filter(({kind}) => kind === 'OPERATOR')
        .map(row),
    );
  access.onRefresh(show);
  show();
  return h(
    'section',
    {class: 'panel editor', id: 'operators'},
    h('h2', {}, t('Operators')),
    h('p', {class: 'soft'}, t('Operators can do everything that you can, including Money and the emergency kit.')),
    list,
    said,
    !isAvailable('oldOperatorGrants') &&
      h(
        'p',
        {class: 'hint'},
        tParts('Operators from before this was recorded are not listed. To remove an operator, {{find}} and delete it.', {
          find: h('a', {href: '/office#/find'}, t('find the account')),
        }),
      ),
  );
}
