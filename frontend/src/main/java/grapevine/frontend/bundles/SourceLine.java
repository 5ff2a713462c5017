package grapevine.frontend.bundles;

import java.util.ArrayList;
import java.util.List;

/**
 * A line of a bundle, and where it comes from.
 *
 * @param file a path below the folder {@code web}
 * @param number counts from 0, as in source maps
 */
record SourceLine(String file, int number, String text) {

  /**
   * The lines of a script or a style sheet, without those that are blank or only a comment. No
   * parser is needed for that, because ESLint allows no string that spans lines.
   */
  static List<SourceLine> codeOf(String file, String source) {
    List<String> lines = source.lines().toList();
    List<SourceLine> code = new ArrayList<>();
    boolean isInComment = false;
    for (int number = 0; number < lines.size(); number++) {
      String text = lines.get(number);
      while (isInComment || text.stripLeading().startsWith("/*")) {
        int end = text.indexOf("*/");
        isInComment = end < 0;
        if (isInComment) {
          break;
        }
        text = text.substring(end + 2);
      }
      if (!isInComment && !text.isBlank() && !text.stripLeading().startsWith("//")) {
        code.add(new SourceLine(file, number, text));
      }
    }
    return code;
  }

  SourceLine with(String otherText) {
    return new SourceLine(file, number, otherText);
  }

  IllegalStateException refused(String reason) {
    return new IllegalStateException(
        "cannot bundle web/%s, line %d: %s".formatted(file, number + 1, reason));
  }
}
