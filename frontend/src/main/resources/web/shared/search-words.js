// A text as words to search for or in. Case, accents and apostrophes do not matter, and "and" is no word.

/** Letters whose stroke or second half is no accent to Unicode. */
const PLAIN = {ø: 'o', ł: 'l', đ: 'd', ð: 'd', ı: 'i', æ: 'ae', œ: 'oe', ß: 'ss', ς: 'σ'};

export const wordsOf = text => text.toLowerCase().replace(/['’‘ʼ`´]/g, '').normalize('NFKD').toLowerCase().replace(/[\u0300-\u036f]|\p{Cf}/gu, '')
  .replace(/[øłđðıæœßς]/g, letter => PLAIN[letter]).split(/[^\p{L}\p{M}\p{N}]+/u).filter(word => word && word !== 'and' && word !== 'n');

/** Whether all words that were typed, finished or not, are among these. "Pizzas" finds a pizza, and "curries" a curry. */
export function finds(typed, words) {
  const singulars = word => [word.replace(/s$/, ''), word.replace(/es$/, ''), word.replace(/ies$/, 'y')];
  // A short word is inside too many others. Some scripts have no spaces, though.
  const isIn = (word, other) => /^[a-z\d]{1,3}$/.test(word) ? other.startsWith(word) : other.includes(word);
  return typed.every(word => words.some(other => isIn(word, other) || singulars(word).includes(other)));
}
