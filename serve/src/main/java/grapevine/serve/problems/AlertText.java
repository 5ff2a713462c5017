package grapevine.serve.problems;

import grapevine.common.region.Translator;
import java.net.URI;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The words of one alert. */
record AlertText(AlertSchedule.Alert alert, String shopUrl, Translator translator) {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMMM", Locale.ENGLISH);
  private static final int SUBJECT_CHARS_MAX = 80;

  String title() {
    Map<String, ?> shop = Map.of("host", String.valueOf(URI.create(shopUrl).getHost()));
    if (!alert.begun().isEmpty()) {
      return translator.text("Problem at {{host}}", shop);
    }
    return alert.lasting().isEmpty()
        ? translator.text("Problem ended at {{host}}", shop)
        : translator.text("Still a problem at {{host}}", shop);
  }

  String subject() {
    int others = all().size() - 1;
    String first = cut(all().get(0).message().replaceFirst("\\. .*", "."), SUBJECT_CHARS_MAX);
    String subject =
        translator.text("{{label}}: {{text}}", Map.of("label", title(), "text", first));
    return others == 0
        ? subject
        : translator.text(
            "{{subject}} (and {{others}} more)", Map.of("subject", subject, "others", others));
  }

  String summary(int charsMax) {
    return cut(all().get(0).message(), charsMax);
  }

  String body() {
    StringBuilder text = new StringBuilder();
    for (Problem problem : alert.begun()) {
      text.append(paragraph("New, since {{time}} ({{code}}):", problem));
    }
    for (Problem problem : alert.lasting()) {
      text.append(paragraph("Still there, since {{time}} ({{code}}):", problem));
    }
    for (Problem problem : alert.ended()) {
      String heading =
          translator.text("This has ended ({{code}}):", Map.of("code", problem.code()));
      text.append("%s\n%s\n\n".formatted(heading, problem.in(translator.language()).message()));
    }
    return "%s%s\n%s/office#/problems\n\n%s\n"
        .formatted(
            text,
            translator.text("See all problems:"),
            shopUrl,
            translator.text("You get this email because you are an operator of this shop."));
  }

  private String paragraph(String heading, Problem problem) {
    Instant begun = Instant.parse(problem.since());
    String since =
        DAY.withLocale(Locale.forLanguageTag(translator.language().tag()))
                .format(begun.atZone(translator.region().zone()))
            + ", "
            + translator.clock(begun.toEpochMilli());
    Problem shown = problem.in(translator.language());
    return "%s\n%s\n%s\n\n"
        .formatted(
            translator.text(heading, Map.of("time", since, "code", problem.code())),
            shown.message(),
            shown.advice());
  }

  private List<Problem> all() {
    return Stream.of(alert.begun(), alert.lasting(), alert.ended())
        .flatMap(List::stream)
        .map(problem -> problem.in(translator.language()))
        .toList();
  }

  private static String cut(String text, int charsMax) {
    return text.codePointCount(0, text.length()) <= charsMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charsMax)) + "...";
  }
}
