// Stores data in localStorage under a common key prefix. If storage is disabled or full, the data is kept in memory while the
// page is open.

const PREFIX = 'grapevine.';
const fallback = new Map();

export function read(name, otherwise = null) {
  let text = fallback.get(name);
  try {
    // After a failed write, the storage still has the older value.
    text ??= localStorage.getItem(PREFIX + name);
  } catch {
    // Storage is not allowed: use the data of this page.
  }
  if (text === undefined || text === null) {
    return otherwise;
  }
  try {
    return JSON.parse(text);
  } catch {
    return otherwise;
  }
}

export function write(name, value) {
  const text = JSON.stringify(value);
  try {
    localStorage.setItem(PREFIX + name, text);
    fallback.delete(name);
  } catch {
    fallback.set(name, text);
  }
}

export function forget(name) {
  fallback.delete(name);
  try {
    localStorage.removeItem(PREFIX + name);
  } catch {
    // Storage is not allowed, so there is nothing to remove.
  }
}

/** Also empties what only this tab has stored. */
export function forgetAllBut(kept) {
  const names = [...fallback.keys()];
  try {
    names.push(...Object.keys(localStorage).filter(key => key.startsWith(PREFIX)).map(key => key.slice(PREFIX.length)));
    sessionStorage.clear();
  } catch {
    // Storage is not allowed, so only this page has data.
  }
  names.filter(name => !kept.includes(name)).forEach(forget);
}

/** Calls the listener when another tab changes one of these names, until the signal aborts. */
export function onChange(names, listener, signal = undefined) {
  window.addEventListener('storage', event => {
    if (event.key === null || names.some(name => event.key === PREFIX + name)) {
      listener();
    }
  }, {signal});
}
