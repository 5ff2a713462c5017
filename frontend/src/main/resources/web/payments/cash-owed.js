// The cash that drivers have not handed in, for the Money view and for a driver's own history.

import {get, REPORT_MILLIS} from '../shared/api.js';

/** One debt for each driver and day, the oldest first. */
export const cashOwedTo = async (restaurantId, options) => (await get(`/v1/restaurants/${encodeURIComponent(restaurantId)}/cash-owed`, {...options, millis: REPORT_MILLIS})).items;

/** Money with no recorded method may have been paid by card. */
export const mayBeLess = debts => debts.some(debt => debt.notStatedPence > 0);

export const owedPence = debts => debts.reduce((sum, debt) => sum + debt.owesPence + debt.notStatedPence, 0);
