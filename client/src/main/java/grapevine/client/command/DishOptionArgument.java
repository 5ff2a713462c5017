package grapevine.client.command;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.ordering.restaurants.DishDetails;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Parses the choices of a dish as cooks write them: {@code Size: Small, Large +1.50} and {@code
 * Cheese +0.80 (milk)}. Without brackets, nothing is stated about a choice.
 */
record DishOptionArgument(CommandSpec command) {
  private static final String NONE = "none";

  /** A price without its pence could be meant in pence, so it is not accepted. */
  private static final Pattern CHOICE =
      Pattern.compile(
          "(?<name>[^+()=:,£]+?)(?: *\\+ ?£?(?<pounds>[0-9]{1,3}\\.[0-9]{2}))?"
              + "(?: *\\((?<words>[^()]*)\\))?");

  private static final Pattern ENDS_WITH_PRICE = Pattern.compile(".*[0-9]\\.[0-9]{2}");

  /** Commas between brackets separate allergens, not choices. */
  private static final Pattern BETWEEN_CHOICES = Pattern.compile(",(?![^(]*\\))");

  /**
   * Returns all options of a dish.
   *
   * @param options each with a name and its choices, of which one has to be made; may be null
   * @param extras single choices, of which any number can be made; may be null
   */
  ArrayNode parse(List<String> options, List<String> extras) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    if (options != null && !options.equals(List.of(NONE))) {
      options.forEach(text -> addOption(all, text));
    }
    if (extras != null && !extras.equals(List.of(NONE))) {
      ArrayNode choices = all.addObject().put("name", "Extras").put("min", 0).putArray("choices");
      extras.forEach(text -> addChoice(choices, "--extra", text, text));
    }
    return all;
  }

  private void addOption(ArrayNode all, String text) {
    int colon = text.indexOf(':');
    String name = text.substring(0, Math.max(0, colon)).strip();
    if (name.isEmpty()) {
      throw unclear("--option", text);
    }
    ArrayNode choices =
        all.addObject().put("name", name).put("min", 1).put("max", 1).putArray("choices");
    for (String choice : BETWEEN_CHOICES.split(text.substring(colon + 1), -1)) {
      addChoice(choices, "--option", choice, text);
    }
  }

  private void addChoice(ArrayNode choices, String option, String text, String whole) {
    Matcher choice = CHOICE.matcher(text.strip());
    if (!choice.matches() || ENDS_WITH_PRICE.matcher(choice.group("name")).matches()) {
      throw unclear(option, whole);
    }
    ObjectNode added = choices.addObject().put("name", choice.group("name").strip());
    if (choice.group("pounds") != null) {
      added.put("pricePence", Long.parseLong(choice.group("pounds").replace(".", "")));
    }
    if (choice.group("words") != null) {
      addWords(added, choice.group("words"));
    }
  }

  private void addWords(ObjectNode choice, String words) {
    for (String typed : words.split(",", -1)) {
      String word = typed.strip().toLowerCase(Locale.ROOT);
      if (DishDetails.DIETS.contains(word)) {
        choice.withArray("diet").add(word);
      } else if (DishDetails.ALLERGENS.contains(word)) {
        choice.withArray("allergens").add(word);
      } else if (word.equals(NONE)) {
        choice.withArray("allergens");
      } else {
        throw new ParameterException(
            command.commandLine(),
            "'%s' is neither a diet (%s) nor an allergen (%s, or none)"
                .formatted(
                    typed.strip(),
                    String.join(", ", DishDetails.DIETS),
                    String.join(", ", DishDetails.ALLERGENS)));
      }
    }
  }

  private ParameterException unclear(String option, String text) {
    String example =
        option.equals("--extra") ? "\"Cheese +0.80 (milk)\"" : "\"Size: Small, Large +1.50\"";
    return new ParameterException(
        command.commandLine(),
        "%s '%s' is not clear: write it like %s".formatted(option, text, example));
  }
}
