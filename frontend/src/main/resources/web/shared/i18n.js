// The cluster's region and the texts in the reader's language. The server writes both into each page, so they cost no request.
// A text's key is its English wording. Translator.java does the same on the server.

const page = JSON.parse(document.getElementById('locale').textContent);

/** {country, currency, currencyDigits, timeZone}, and the country's row of countries.json. */
export const region = page.region;

/** The tag of the page's catalogue, such as nl. */
export const language = page.language;

/** For the API: with the country, such as en-US, if the texts have its own words. */
export const fullTag = page.fullTag;

/** Whether the reader's times are like 5:30pm. */
export const hasTwelveHourClock = page.hasTwelveHourClock;

/** For Intl: the reader's language with the region's country, such as nl-NL. */
export const locale = page.locale;

/** The words by which a size is known, in all languages: {amount, sizeWords, asking} of DishSizeDetector.java. */
export const sizes = page.sizes;

const texts = new Map(Object.entries(page.texts));
const plurals = new Intl.PluralRules(locale);

export const dateFormat = options => new Intl.DateTimeFormat(locale, options);

/** A text as a list of parts, for values that are elements. The value `count` chooses the plural form. */
export function tParts(key, values = {}) {
  const forms = typeof values.count === 'number' ? [`${key}_${plurals.select(values.count)}`, `${key}_other`] : [];
  const text = texts.get(forms.find(form => texts.has(form)) ?? key) ?? key;
  return text.split(/\{\{(\w+)\}\}/).map((part, index) => index % 2 === 0 ? part : values[part] ?? '');
}

/** A text in the page's language, with its placeholders filled in. */
export const t = (key, values) => tParts(key, values).join('');

/** As in "Sauce: choose one". French has a space before the colon. */
export const labelled = (label, text = '') => t('{{label}}: {{text}}', {label, text});

/** The name of the region's tax inside a sentence. */
export const taxName = () => page.taxName;

const YEAR_SECONDS = 365 * 86_400;

// The language picker in the footer. The server reads the cookie.
document.querySelectorAll('#languages button').forEach(button => button.addEventListener('click', () => {
  document.cookie = `language=${button.lang}; Path=/; Max-Age=${YEAR_SECONDS}; SameSite=Lax`;
  location.reload();
}));
