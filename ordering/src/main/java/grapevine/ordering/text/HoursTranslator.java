package grapevine.ordering.text;

import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites opening hours of other languages in English words, such as "lun-ven 12h-14h30". The day
 * names decide the language, because a country may have several.
 */
final class HoursTranslator {
  /** From Monday, without accents. Two or more of a name's first letters also name the day. */
  private static final List<List<String>> WEEKS =
      List.of(
          List.of(
              "maandags",
              "dinsdags",
              "woensdags",
              "donderdags",
              "vrijdags",
              "zaterdags",
              "zondags"),
          List.of(
              "montags",
              "dienstags",
              "mittwochs",
              "donnerstags",
              "freitags",
              "samstags",
              "sonntags"),
          List.of("lundis", "mardis", "mercredis", "jeudis", "vendredis", "samedis", "dimanches"),
          List.of("lunes", "martes", "miercoles", "jueves", "viernes", "sabados", "domingos"),
          List.of("月", "火", "水", "木", "金", "土", "日"));

  /** Their days come from the JDK, and count only where those of {@link #WEEKS} do not fit. */
  private static final String FURTHER_LANGUAGES =
      "ar bg ca cs da el et fi hr hu is it ko lt lv nb pl pt ro ru sk sl sv tr uk";

  /** The letters of the scripts that put spaces around words. */
  private static final String LETTER = "[a-z\\p{IsGreek}\\p{IsCyrillic}\\p{IsArabic}]";

  private static final Pattern WORD = Pattern.compile(LETTER + "{2,}|[\\p{IsHan}\\p{IsHangul}]");

  /** Longer phrases come before their parts. */
  private static final List<Map.Entry<Pattern, String>> PHRASES =
      List.of(
          phrase(
              "dagelijks|elke dag|taglich|tous les jours|todos los dias|tutti i giorni|todos os dias",
              "毎日|每日|每天|매일",
              " daily "),
          phrase(
              "werkdagen|en semaine|entre semana|feriali|vardagar|hverdage?r?",
              "平日|평일",
              " weekdays "),
          phrase("gesloten|geschlossen|ruhetag|ferme|cerrado|chiuso", "定休日?|休業日?|休み", " closed "),
          phrase("(?:de|desde el) (?:midi|mediodia)|da mezzogiorno", "正午", " noon "),
          phrase("minuit|medianoche|middernacht|mitternacht|mezzanotte", " midnight "),
          phrase("صباح[ا\\p{M}]*|ص", "am"),
          phrase("(?:مساء|ظهر|عصر)[ا\\p{M}]*|م", "pm"),
          rewrite("(?:午前|上午|早上|오전) ?([0-9:]+(?:[時點点时시] ?(?:[0-9]+[分분]?|半)?)?)", "$1 am"),
          rewrite("(?:午後|中午|下午|晚上|오후) ?([0-9:]+(?:[時點点时시] ?(?:[0-9]+[分분]?|半)?)?)", "$1 pm"),
          rewrite(
              "\\b(?:between|tussen|zwischen|entre|tra|mellan|mellem) (.+?) (?:and|en|und|et|y|e|och|og) ",
              "$1-"),
          phrase(
              "(?<=[0-9] |[0-9])(?:heures?|horas?|hr?s)\\.?|(?<=[0-9] |[0-9])h\\.(?![0-9])", "h"),
          phrase(
              "t/m|tot en met|tot|bis|au|al|alle|as|ate(?: as)?|a(?![. ]*(?:m\\b|to\\b|[-,;]|$))|hasta|til|εως|до|الى|إلى|حتى",
              "~|から|至|到|부터|-tol(?= )",
              "-"),
          // These also name days, so they count only before a time that starts no other span.
          rewrite("(?<=[0-9]) (?:do|la) (?=[0-9][0-9:.hu ]*+(?!-))", "-"),
          phrase("en|und|et|y|e", "[、・]", ","),
          phrase(
              "uur|uhr|van|von|de|du|le|desde|las|da|dal|dalle|das|ore|od|fra|fran|(?:klo?|godz|hod)\\.?|ora|oraig|arasi|απο|τις|с|з|من",
              "曜日?|まで|翌|星期|[週周](?=[一二三四五六日])|요일|까지|-feira|-ig\\b",
              " "));

  /** "14h30", "17u" and "11時30分". Without a dash beside it, "24h" is a whole day. */
  private static final Pattern TIME =
      Pattern.compile(
          "(?<![0-9:.])(?!(?<!-)(?<!- )24 ?h(?! ?-))([0-9]{1,2}) ?[hu時點点时시](?: ?([0-9]{2})[分분]?|(半))?(?![a-z])");

  /** As in "16:00 h". */
  private static final Pattern UNIT = Pattern.compile("(?<=[0-9][:.][0-9]{2}) ?[hu](?![a-z])");

  /** With these words, "12-2" ends at night. */
  private static final Pattern OF_24_HOURS =
      Pattern.compile(
          "uur|uhr|[\\p{IsHan}\\p{IsHangul}]|\\b(?:dalle|das|od|klo?|godz|hod)\\b|[0-9](?<!24) ?h[ .]*$");

  private static final Pattern HALF_OF_DAY = Pattern.compile("午前|午後|[上中下]午|[早晚]上|오[전후]");
  private static final Pattern SHORT_HOUR = Pattern.compile("(?<![0-9:.時])[0-9](?![0-9])");
  private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");

  /** A class of its own, so that the locales are loaded only for a text that needs them. */
  private static final class Further {
    /** Each day is its name and its abbreviation, with a space between them. */
    static final List<List<String>> WEEKS =
        Stream.concat(
                Stream.of(List.of("一", "二", "三", "四", "五", "六", "日")),
                Stream.of(FURTHER_LANGUAGES.split(" ", -1))
                    .map(Locale::forLanguageTag)
                    .map(Further::week))
            .toList();

    private static List<String> week(Locale locale) {
      return Stream.of(DayOfWeek.values())
          .map(
              day ->
                  day.getDisplayName(TextStyle.FULL, locale)
                      + " "
                      + day.getDisplayName(TextStyle.SHORT, locale))
          .map(FoldedText::of)
          .toList();
    }
  }

  private HoursTranslator() {}

  private static Map.Entry<Pattern, String> phrase(String words, String english) {
    return rewrite("(?<!%1$s)(?:%2$s)(?!%1$s)".formatted(LETTER, words), english);
  }

  /**
   * @param unspaced those that need no space around them, as in Japanese
   */
  private static Map.Entry<Pattern, String> phrase(String words, String unspaced, String english) {
    return rewrite(phrase(words, english).getKey() + "|" + unspaced, english);
  }

  private static Map.Entry<Pattern, String> rewrite(String pattern, String english) {
    return Map.entry(Pattern.compile(pattern), english);
  }

  /** Translates a text only if the parser refuses it, so English is read as it always was. */
  static <T> T parse(String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException notEnglish) {
      String folded = FoldedText.of(text);
      String english = inEnglish(folded);
      if (english.equals(folded)) {
        throw notEnglish;
      }
      return parser.apply(english);
    }
  }

  private static String inEnglish(String folded) {
    String text = DIGIT.matcher(folded).replaceAll(digit -> "" + Integer.parseInt(digit.group()));
    // A leading zero tells the parser that a time is of the 24-hour clock.
    String zero = HALF_OF_DAY.matcher(text).find() ? "" : "0";
    if (OF_24_HOURS.matcher(text).find()) {
      text = SHORT_HOUR.matcher(text).replaceAll(zero + "$0");
    }
    for (Map.Entry<Pattern, String> phrase : PHRASES) {
      text = phrase.getKey().matcher(text).replaceAll(phrase.getValue());
    }
    text =
        TIME.matcher(UNIT.matcher(text).replaceAll(""))
            .replaceAll(
                time -> {
                  String minutes =
                      time.group(3) != null ? "30" : time.group(2) != null ? time.group(2) : "00";
                  return (time.group(1).length() == 1 ? zero : "") + time.group(1) + ":" + minutes;
                });
    return withEnglishDays(text).replaceAll(" +", " ").strip();
  }

  /** "ma-do" ends on Thursday in Dutch and on Sunday in Spanish, so it is left to be refused. */
  private static String withEnglishDays(String text) {
    List<String> days =
        words(text).filter(word -> WEEKS.stream().anyMatch(week -> day(word, week) >= 0)).toList();
    Set<String> readings = readings(text, days, WEEKS);
    if (readings.stream().allMatch(reading -> !unknownWords(reading).isEmpty())) {
      List<String> unknown = unknownWords(text);
      // In one of so many languages, nearly any short word is the start of a day's name.
      if (unknown.size() > 1 || unknown.stream().anyMatch(word -> word.length() > 4)) {
        Set<String> further = readings(text, unknown, Further.WEEKS);
        readings = further.isEmpty() ? readings : further;
      }
    }
    return readings.size() == 1 ? readings.iterator().next() : text;
  }

  /** The text in English, for each language that has all these days. */
  private static Set<String> readings(String text, List<String> days, List<List<String>> weeks) {
    Set<String> readings =
        weeks.stream()
            .filter(week -> days.stream().allMatch(word -> day(word, week) >= 0))
            .map(week -> WORD.matcher(text).replaceAll(found -> english(found.group(), week)))
            .collect(Collectors.toCollection(HashSet::new));
    // "Di-Sa" is German: in French it would be an odd way to say every day.
    if (readings.size() > 1) {
      readings.removeIf(reading -> reading.replace(" ", "").contains("sun-sat"));
    }
    return readings;
  }

  private static List<String> unknownWords(String text) {
    return words(WeeklyHoursParser.KNOWN.matcher(text).replaceAll(" ")).toList();
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group);
  }

  private static String english(String word, List<String> week) {
    int day = day(word, week);
    if (day < 0) {
      return Matcher.quoteReplacement(word);
    }
    // Japanese has no spaces between days.
    return word.length() == 1 ? " " + HoursParser.DAYS.get(day) + " " : HoursParser.DAYS.get(day);
  }

  private static int day(String word, List<String> week) {
    int best = -1;
    for (int day = 0; day < week.size(); day++) {
      String names = week.get(day);
      boolean fits = names.startsWith(word) || names.startsWith(word, names.lastIndexOf(' ') + 1);
      // The shorter name wins: Turkish "pazar" is Sunday, and the start of Monday's "pazartesi".
      if (fits && (best < 0 || names.length() < week.get(best).length())) {
        best = day;
      }
    }
    return best;
  }
}
