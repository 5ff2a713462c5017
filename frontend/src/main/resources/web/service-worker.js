// Shows push notifications while no page is open, and opens the right page on a tap. A message sent by one release may be shown
// by the worker of a different one.
//
// It also keeps the shop's, the kitchen's and the courier's pages with their files, for when the host that served them is dead.
// There is at most one cache, named after the release of the page that was loaded last, so a page never mixes two releases.

/* global clients */

/** Safari withdraws the permission if a message shows nothing, so one that cannot be read shows this. */
const UNREADABLE = {title: 'You have an update', body: 'Tap to view.'};

const RELEASE = 'Grapevine-Release';
const KEPT_PAGE = /^\/(kitchen|courier|r\/[^/]+)?$/;
const FILES_OF_PAGE = /(?:src|href)="(\/assets\/[^"]+)"/g;
const FILES_OF_SCRIPT = /(?:from |import[ (])'(\.[^']+)'/g;
/** How long a page that has a copy waits for its host. */
const PATIENCE_MILLIS = 1_500;
/** A marketplace has a page for each restaurant. */
const PAGES_MAX = 20;

/** The release of the page that this worker has passed on last. */
let newest = null;

self.addEventListener('fetch', event => {
  const {origin, pathname} = new URL(event.request.url);
  if (origin !== location.origin || event.request.method !== 'GET' || pathname.startsWith('/v1/')) {
    return;
  }
  if (event.request.mode === 'navigate') {
    event.respondWith(loadPage(event, pathname));
  } else if (pathname.startsWith('/assets/')) {
    event.respondWith(caches.match(pathname, {ignoreVary: true}).then(copy => copy ?? fetch(event.request)));
  }
});
// A page asks for this, because the worker does not see the first visit.
self.addEventListener('message', event => event.waitUntil(keepFirst(event.data)));
self.addEventListener('install', event => {
  // The last taps of a page that closes are lost if they have to wait for this worker, so they go around it where they can.
  event.addRoutes?.({condition: {requestMethod: 'POST'}, source: 'network'});
  self.skipWaiting();
});
// A worker can send only its own windows to another address.
self.addEventListener('activate', event => event.waitUntil(clients.claim()));
self.addEventListener('push', event => event.waitUntil(show(read(event.data))));
self.addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(openPage(new URL(event.notification.data)));
});

async function loadPage(event, path) {
  const fresh = fetch(event.request);
  const copy = await caches.match(path, {ignoreVary: true});
  const late = new Promise(done => setTimeout(done, PATIENCE_MILLIS));
  const page = await (copy ? Promise.race([fresh, late]).catch(() => null) : fresh);
  if (copy && (!page || page.status >= 500)) {
    return copy;
  }
  if (page.headers.get('Content-Type')?.startsWith('text/html')) {
    await dropOtherReleases(page);
    event.waitUntil(keep(path, page.clone()));
  }
  return page;
}

async function keepFirst(path) {
  if (KEPT_PAGE.test(path) && !await caches.match(path, {ignoreVary: true})) {
    const page = await fetch(path, {headers: {Accept: 'text/html'}});
    await dropOtherReleases(page);
    await keep(path, page);
  }
}

async function dropOtherReleases(page) {
  newest = page.headers.get(RELEASE);
  const others = (await caches.keys()).filter(name => name !== newest);
  await Promise.all(others.map(name => caches.delete(name)));
}

/** Stores the page after all its files. If one is missing or of another release, the next visit tries again. */
async function keep(path, page) {
  const release = page.headers.get(RELEASE);
  if (!release || !page.ok || !KEPT_PAGE.test(path)) {
    return;
  }
  const files = new Map();
  const collect = async (text, pattern, from) => Promise.all([...text.matchAll(pattern)].map(async ([, link]) => {
    const {pathname} = new URL(link, location.origin + from);
    if (!files.has(pathname)) {
      files.set(pathname, null);
      const file = await caches.match(pathname, {cacheName: release, ignoreVary: true}) ?? await fetch(pathname);
      files.set(pathname, file);
      await (pathname.endsWith('.js') && collect(await file.clone().text(), FILES_OF_SCRIPT, pathname));
    }
  }));
  if (!await caches.match(path, {cacheName: release, ignoreVary: true})) {
    await collect(await page.clone().text(), FILES_OF_PAGE, path);
  }
  if (release === newest && [...files.values()].every(file => file.ok && file.headers.get(RELEASE) === release)) {
    const cache = await caches.open(release);
    await Promise.all([...files].map(([name, file]) => cache.put(name, file)));
    await cache.put(path, page);
    const pages = (await cache.keys()).filter(({url}) => new URL(url).pathname.startsWith('/r/'));
    await Promise.all(pages.slice(0, -PAGES_MAX).map(old => cache.delete(old, {ignoreVary: true})));
  }
}

/** {title, body, path, tag, app} */
function read(data) {
  try {
    const message = data.json();
    return message.title ? message : UNREADABLE;
  } catch {
    return UNREADABLE;
  }
}

/** A message replaces the one before it with the same tag, so one that was sent twice shows once. */
function show({title, body, path, tag, app = 'customer', lang = 'en'}) {
  // eslint-disable-next-line compatible/scripts -- Only browsers that can show them get push messages.
  return self.registration.showNotification(title, {
    body, tag, renotify: Boolean(tag), lang, icon: `/assets/app/${app}-192.png`, badge: '/assets/app/badge.png',
    data: /^\/(?![/\\])/.test(path) ? location.origin + path : self.registration.scope,
  });
}

/** Uses an open window of that page if there is one, because a second kitchen would ring too. */
async function openPage(url) {
  const windows = await clients.matchAll({type: 'window', includeUncontrolled: true});
  const open = windows.find(each => each.url === url.href) ?? windows.find(each => new URL(each.url).pathname === url.pathname);
  try {
    if (open) {
      await open.focus();
      return open.url === url.href ? open : await open.navigate(url.href);
    }
  } catch {
    // The window has closed, or belongs to another worker.
  }
  return clients.openWindow(url.href);
}
