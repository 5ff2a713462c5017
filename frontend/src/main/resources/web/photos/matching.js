// Matches a photo's file name to a dish.

/** Without case, accents and punctuation, which people leave out of file names. */
export const plain = text => text.normalize('NFKD').toLowerCase().replace(/[\u0300-\u036f]/g, '').replace(/&/g, 'and').replace(/[^\p{L}\p{N}\p{M}]/gu, '');

/** The one dish with the file's name, perhaps after its heading. Null if there is none, or more than one. */
export function dishNamedBy(fileName, dishes) {
  const whole = fileName.replace(/(\.(jpe?g|jfif|png|webp|heic))+$/i, '');
  // Computers add these to a copy. A bare number stays: "Set menu 2" is not "Set menu".
  const original = whole.replace(/(\s*\(\d+\)|[\s_-]+copy( \d+)?)+$/i, '');
  for (const name of [whole, original].map(plain).filter(Boolean)) {
    const named = dishes.filter(dish => [dish.name, dish.category + dish.name, dish.name + dish.category].some(text => plain(text) === name));
    const offered = named.length > 1 ? named.filter(dish => dish.onMenu) : named;
    if (named.length > 0) {
      return offered.length === 1 ? offered[0] : null;
    }
  }
  return null;
}
