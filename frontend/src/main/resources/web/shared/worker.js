// @ts-check
// Registers the service worker, which shows push notifications and keeps a copy of the pages.

const WORKER = '/service-worker.js';

/** The content policy lets a page load a worker only through this policy, which knows one address. */
const policy = Reflect.get(window, 'trustedTypes')?.createPolicy('service-worker', {createScriptURL: () => WORKER});

/** @param {string} scope */
export const registerWorker = scope => navigator.serviceWorker.register(policy?.createScriptURL('') ?? WORKER, {scope});

/** Has the worker keep this page and its files, so that it loads while the host that served it is dead. Browsers allow that only with https. */
export async function keepThisPage() {
  if ('serviceWorker' in navigator) {
    await registerWorker('/');
    const {active} = await navigator.serviceWorker.ready;
    // A menu changes the address to that of its shop, but the visitor may return by the one that they came by.
    const loaded = performance.getEntriesByType('navigation').map(entry => new URL(entry.name).pathname);
    new Set([...loaded, location.pathname]).forEach(path => active?.postMessage(path));
  }
}
