package grapevine.common.region;

import com.fasterxml.jackson.databind.JsonNode;
import com.ibm.icu.text.PluralRules;
import com.ibm.icu.util.ULocale;
import grapevine.common.Json;
import grapevine.common.Placeholders;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The catalogue of one language: a file {@code locales/TAG.json} in the format i18next JSON v4. A
 * text's key is its English wording. The key of a plural form ends in the CLDR category, such as
 * {@code _one}. The English file has only the texts that differ from their keys.
 */
public final class Language {
  public static final String ENGLISH = "en";

  /** The languages that people can choose. */
  public static final List<String> TAGS = List.of(ENGLISH, "de", "es", "fr", "nl");

  /** Generated from English, for tests. */
  public static final String PSEUDO = "en-XA";

  /** Its file lists the keys for English. It has the same plural forms. */
  private static final String WITH_ALL_KEYS = "de";

  private static final Pattern PLURAL_FORM = Pattern.compile("_(zero|one|two|few|many|other)$");
  private static final Map<String, Language> LOADED = new ConcurrentHashMap<>();

  private final String tag;
  private final String fullTag;
  private final SortedMap<String, String> texts;

  private Language(String tag, String fullTag, UnaryOperator<String> reword) {
    this.tag = tag;
    this.fullTag = fullTag;
    SortedMap<String, String> read =
        tag.equals(ENGLISH) || tag.equals(PSEUDO) ? readEnglish() : read(tag);
    read.replaceAll((key, text) -> reword.apply(text));
    this.texts = Collections.unmodifiableSortedMap(read);
  }

  private Language(String tag) {
    this(tag, tag, tag.equals(PSEUDO) ? PseudoTranslation::of : UnaryOperator.identity());
  }

  public static Language english() {
    return find(ENGLISH).orElseThrow();
  }

  /** Empty if the tag is null, or has no catalogue. */
  public static Optional<Language> find(String tag) {
    return Optional.ofNullable(tag)
        .filter(it -> TAGS.contains(it) || it.equals(PSEUDO))
        .map(known -> LOADED.computeIfAbsent(known, Language::new));
  }

  /** Like {@link #find}, for a browser's tag such as de-AT. */
  public static Optional<Language> nearest(String tag) {
    return find(tag).or(() -> find(tag.split("-", -1)[0].toLowerCase(Locale.ROOT)));
  }

  /** Reads what {@link #fullTag} writes. Null and unknown tags mean English. */
  public static Language ofFullTag(String fullTag) {
    String prefix = ENGLISH + "-";
    return find(fullTag)
        .orElseGet(
            () ->
                fullTag != null && fullTag.startsWith(prefix)
                    ? english().in(fullTag.substring(prefix.length()))
                    : english());
  }

  /** A catalogue's key as the code writes it. */
  public static String withoutPluralForm(String key) {
    return PLURAL_FORM.matcher(key).replaceFirst("");
  }

  /** The language that most people in a region read, or English if it has no catalogue. */
  public static Language of(Region region) {
    return find(region.language()).orElseGet(Language::english);
  }

  public String tag() {
    return tag;
  }

  /** With the country, such as en-US, if the texts are in its dialect. It is never stored. */
  public String fullTag() {
    return fullTag;
  }

  /** This language with the words of a country's dialect, if it has one. */
  Language in(String country) {
    Country row = Country.of(country);
    return row.dialect() == null || !tag.equals(ENGLISH)
        ? this
        : LOADED.computeIfAbsent(
            tag + "-" + country, full -> new Language(tag, full, new Dialect(row)::reword));
  }

  /** A language's name for itself, such as Deutsch. */
  public static String ownName(String tag) {
    Locale locale = Locale.forLanguageTag(tag);
    String name = locale.getDisplayLanguage(locale);
    return name.substring(0, 1).toUpperCase(locale) + name.substring(1);
  }

  public SortedMap<String, String> texts() {
    return texts;
  }

  /** As {@link Translator#text}, for a caller that may not know the region. */
  public String text(String key, Map<String, ?> values) {
    return Placeholders.fill(
        values.get("count") instanceof Number count ? text(key, count.longValue()) : text(key),
        values);
  }

  /** Returns the key itself if the catalogue lacks it. */
  private String text(String key) {
    return texts.getOrDefault(key, key);
  }

  private String text(String key, long count) {
    String category = PluralRules.forLocale(ULocale.forLanguageTag(tag)).select((double) count);
    return texts.getOrDefault(key + "_" + category, texts.getOrDefault(key + "_other", text(key)));
  }

  /** Dialects, the pseudo-language and {@link PhraseParser} need every text. */
  private static SortedMap<String, String> readEnglish() {
    SortedMap<String, String> texts = read(WITH_ALL_KEYS);
    texts.replaceAll((key, translation) -> key);
    texts.putAll(read(ENGLISH));
    return texts;
  }

  private static SortedMap<String, String> read(String tag) {
    SortedMap<String, String> texts = new TreeMap<>();
    Json.resource(Language.class, "/locales/" + tag + ".json", JsonNode.class)
        .properties()
        .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
    return texts;
  }
}
