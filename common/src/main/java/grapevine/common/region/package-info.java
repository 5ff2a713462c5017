/**
 * Where a cluster does business, and the languages that people read. Formats come from CLDR, the
 * facts about countries from {@code countries.json}, and texts from the folder {@code locales}.
 *
 * <p>Write each text as one literal in {@code Translator.text}, or in the pages' {@code t}, and add
 * it to every catalogue but the English one. {@code CatalogueTest} finds missing keys, and ESLint
 * finds sentences outside the catalogue. The cookie {@code language=en-XA} shows a pseudo-language,
 * in which untranslated and cut-off texts stand out.
 *
 * <p>Write British English. A {@code Dialect} replaces whole words in the English catalogue, and
 * its longest entry wins. So add a phrase to it when a word has a second meaning, as "collect" has
 * for money. Show a time with {@code clock}, and hours with {@code ownHours} or {@code
 * Translator.hours}, so that North American readers get 12 hours.
 *
 * <p>A text whose reader is not yet known is a {@code Phrase}. Pass the phrase on, never its
 * English. Only the outbox's notes about emails and webhook calls are stored in English, so write
 * those from a key. The front end finds the key again with {@code PhraseParser}.
 */
package grapevine.common.region;
