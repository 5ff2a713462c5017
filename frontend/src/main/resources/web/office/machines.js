// @ts-check
// Says how many machines hold the orders, and what the loss of one would mean.

import {get} from '../shared/api.js';
import {h, notice} from '../shared/dom.js';
import {t, tParts} from '../shared/i18n.js';

/** @param {string[]} options */
const addMachine = (...options) => h('code', {}, ['grapevine cluster add-machine', ...options].join(' '));

/**
 * The m2 of m2.order.example.org. A machine that is known by its address has no such name here.
 * @param {string | undefined} host
 */
const label = host => /^m\d+(?=\.)/.exec(host ?? '')?.[0] ?? 'MACHINE';

/** @param {AbortSignal} signal */
export async function machinesNotice(signal) {
  /** @type {Api<'Cluster'>} */
  const {machines} = await get('/v1/cluster', {signal});
  if (!machines) {
    return null; // The operator's session could not be checked.
  }
  const isWhole = machines.responding === machines.total && hasMajority(machines);
  const text = h('p', {id: 'machines'}, isWhole ? protection(machines) : outage(machines));
  return isWhole ? notice('info', text) : notice('warn', text);
}

/** @param {number[]} numbers */
const sum = numbers => numbers.reduce((total, each) => total + each, 0);

/** @param {Api<'Machines'>} machines */
const memberCount = ({hosts}) => sum(hosts.map(each => each.members));

/** @param {Api<'Machines'>} machines */
const hasMajority = machines => 2 * sum(machines.hosts.map(each => each.respondingMembers)) > memberCount(machines);

/** @param {Api<'Machines'>} machines */
function protection(machines) {
  if (machines.total === 1) {
    return tParts('Your orders are on one machine. If its disk fails, they are lost, except those in a {{backup}}. You can add a machine with {{command}}.',
      {backup: h('a', {href: '#/backups'}, t('backup')), command: addMachine()});
  }
  if (machines.total === 2) {
    return tParts('Your orders are on two machines, so they are safe if one is lost. But payments need three machines to survive a loss. Add the third with {{command}}.',
      {command: addMachine()});
  }
  const vital = machines.hosts.find(each => 2 * each.members >= memberCount(machines));
  return [t('Your orders are on {{total}} machines.', {total: machines.total}), ' ', vital
    ? t('They are safe if one is lost. But payments stop without {{host}}, because it runs at least half of the replica managers.', {host: vital.host})
    : t('Orders and payments carry on if one is lost.')];
}

/** @param {Api<'Machines'>} machines */
function outage(machines) {
  const silent = machines.hosts.filter(each => each.respondingMembers === 0).map(each => each.host);
  return [
    silent.length === 0 ? t('Some replica managers do not respond.')
      : t('{{count}} of your {{total}} machines do not respond: {{hosts}}.', {count: silent.length, total: machines.total, hosts: silent.join(', ')}), ' ',
    machines.responding === 1 && [t('New orders are on one machine only.'), ' '],
    hasMajority(machines) ? t('Orders and payments carry on.') : t('Online payments have to wait.'), ' ',
    silent.length > 0 && [tParts('Start what is down. If it is lost, run {{command}} on another machine.',
      {command: addMachine('--replace', label(silent[0]))}), ' '],
    h('a', {href: '/cluster'}, t('View cluster status'))];
}
