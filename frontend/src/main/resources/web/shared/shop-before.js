// Remembers the shop that this tab showed last, so that other pages can lead back to it.

const SHOP_BEFORE = 'grapevine.shop';

/** The shop that this tab showed last, as {id, name, colour}; null if there was none. It outlasts a reload, and the visit to a payment page. */
export function shopBefore() {
  try {
    return JSON.parse(sessionStorage.getItem(SHOP_BEFORE));
  } catch {
    return null;
  }
}

export function rememberShop({id, name}, {colour}) {
  try {
    sessionStorage.setItem(SHOP_BEFORE, JSON.stringify({id, name, colour}));
  } catch {
    // Storage is not allowed. The browser's own button still leads back.
  }
}
