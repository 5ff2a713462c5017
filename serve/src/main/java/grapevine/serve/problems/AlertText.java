package grapevine.serve.problems;

import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The words of one alert. They are English, like the office. */
record AlertText(AlertSchedule.Alert alert, String shopUrl, ZoneId zone) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMMM, HH:mm", Locale.ENGLISH);
  private static final int SUBJECT_CHARS_MAX = 80;

  String title() {
    String what =
        !alert.begun().isEmpty()
            ? "Problem"
            : !alert.lasting().isEmpty() ? "Still a problem" : "Problem ended";
    return what + " at " + URI.create(shopUrl).getHost();
  }

  String subject() {
    int others = all().size() - 1;
    String first = all().get(0).message().replaceFirst("\\. .*", ".");
    return title()
        + ": "
        + cut(first, SUBJECT_CHARS_MAX)
        + (others == 0 ? "" : " (and " + others + " more)");
  }

  String summary(int charsMax) {
    return cut(all().get(0).message(), charsMax);
  }

  String body() {
    StringBuilder text = new StringBuilder();
    alert.begun().forEach(problem -> text.append(paragraph("New", problem)));
    alert.lasting().forEach(problem -> text.append(paragraph("Still there", problem)));
    alert
        .ended()
        .forEach(
            problem ->
                text.append(
                    "This has ended (%s):\n%s\n\n".formatted(problem.code(), problem.message())));
    return text
        + "See all problems:\n"
        + shopUrl
        + "/office#/problems\n\nYou get this email because you are an operator of this shop.\n";
  }

  private String paragraph(String heading, Problem problem) {
    String since = TIME.format(Instant.parse(problem.since()).atZone(zone));
    return "%s, since %s (%s):\n%s\n%s\n\n"
        .formatted(heading, since, problem.code(), problem.message(), problem.advice());
  }

  private List<Problem> all() {
    return Stream.of(alert.begun(), alert.lasting(), alert.ended()).flatMap(List::stream).toList();
  }

  private static String cut(String text, int charsMax) {
    return text.codePointCount(0, text.length()) <= charsMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charsMax)) + "...";
  }
}
