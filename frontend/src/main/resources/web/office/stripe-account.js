// The Stripe Connect account to which a marketplace pays a restaurant's online orders.

import {saving} from '../restaurants/kitchen-form.js';
import {get, put} from '../shared/api.js';
import {field, h} from '../shared/dom.js';

export async function stripeAccountForm(id) {
  const path = `/v1/restaurants/${encodeURIComponent(id)}`;
  const [{business}, payments] = await Promise.all([get('/v1/settings'), get(`${path}/payments`)]);
  if (business !== 'MARKETPLACE' && !payments.account) {
    return h('p', {}, 'A single business is paid to the account of its Stripe key, so there is nothing to enter.');
  }
  const account = field('Stripe Connect account', {value: payments.account ?? '', autocomplete: 'off', maxlength: 100, 'data-account': id},
    'It begins with acct_. Leave it empty to take it away.');
  return saving({
    id: `account-${id}`, label: 'Save the account', fields: () => ({'/account': account}), read: () => ({account: account.input.value.trim()}),
    save: async (wanted, key) => {
      const {onlinePossible, whyNotOnline, methods} = await put(`${path}/stripe-account`, wanted, {key});
      return `Saved. ${!onlinePossible ? whyNotOnline
        : methods.includes('ONLINE') ? `New online orders are paid to ${wanted.account ? 'it' : 'the account of your Stripe key'}.`
          : 'The owner can now tick “Card online” in the kitchen, under Payments.'}`;
    },
  }, account);
}
