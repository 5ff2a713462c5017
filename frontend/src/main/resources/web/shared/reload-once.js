// @ts-check
// If one of a page's many modules does not arrive, the browser runs none of them, and the page stays empty. So it tries once more.
// This module imports nothing, and comes first.

const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));

/** After a reload, the navigation has another type. */
const reloadIfFirstTry = () => navigation?.type === 'navigate' && location.reload();

/** Later, somebody is working on the page, and decides when to reload it. */
const OPENING_MILLIS = 10_000;

/** For a module that the page imports while it opens. */
export const reloadOnce = () => performance.now() < (navigation?.loadEventEnd ?? 0) + OPENING_MILLIS && reloadIfFirstTry();

addEventListener('error', event => event.target instanceof HTMLScriptElement && reloadIfFirstTry(), true);
