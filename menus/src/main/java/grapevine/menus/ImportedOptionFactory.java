package grapevine.menus;

import grapevine.common.region.Translator;
import java.util.List;

/**
 * Creates imported dish options, adjusting the file's minimum and maximum number of choices so that
 * a customer can always make a valid selection.
 */
final class ImportedOptionFactory {
  private ImportedOptionFactory() {}

  /**
   * @param max 0 or less when the file sets no limit
   */
  static ImportedOption of(
      String name, int min, int max, List<ImportedChoice> choices, Translator translator) {
    return of(name, min, max, false, choices, translator);
  }

  static ImportedOption of(
      String name,
      int min,
      int max,
      boolean isRepeatable,
      List<ImportedChoice> choices,
      Translator translator) {
    ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, choices.size());
    int all = ImportedOption.unlimitedMax(choices.size(), isRepeatable);
    int atMost = max <= 0 ? all : max;
    long offered = choices.stream().mapToLong(it -> it.max() == null ? atMost : it.max()).sum();
    int atLeast =
        (int) Math.max(0, Math.min(min, choices.isEmpty() ? atMost : Math.min(atMost, offered)));
    return new ImportedOption(
        null,
        name == null ? translator.text("Options") : name,
        atLeast,
        atMost,
        List.copyOf(choices),
        null,
        isRepeatable && atMost > 1,
        null);
  }

  /** A name from which words were removed, without the brackets and dashes that held them. */
  static String tidied(String name) {
    return MenuTextCleaner.shown(name)
        .replaceAll("\\(\\s*\\)", "")
        .replaceAll("^[\\s:–-]+|[\\s:–-]+$", "")
        .replaceAll("\\s+(-\\s+(?=-))?", " ");
  }
}
