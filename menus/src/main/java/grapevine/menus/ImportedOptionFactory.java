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
    ImportLimits.atMost(ImportLimits.CHOICES_AN_OPTION, choices.size());
    int atMost = max <= 0 ? choices.size() : max;
    int atLeast = Math.max(0, Math.min(min, atMost));
    return new ImportedOption(
        name == null ? translator.text("Options") : name, atLeast, atMost, List.copyOf(choices));
  }
}
