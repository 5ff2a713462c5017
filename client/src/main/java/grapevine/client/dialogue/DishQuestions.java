package grapevine.client.dialogue;

import grapevine.client.json.Dish;
import grapevine.client.text.MenuText;
import grapevine.client.text.Screen;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks for the quantity and the options of a dish, then adds it to the basket unless the user goes
 * back.
 */
record DishQuestions(DialogueContext conversation, Dish item) {
  static final int QUANTITY_MAX = 99;

  private static final String QUANTITY_HELP =
      "Type a number from 1 to 99, or press Enter for one. Type b to leave this dish out.";
  private static final Pattern ON_HALF = Pattern.compile("(.+?) ?@(left|right)");

  /** Returns a reply only if the user quits. */
  Optional<PromptReply> add(String quantityText) {
    String text = quantityText;
    OptionalInt quantity = DialogueContext.number(text, 1, QUANTITY_MAX);
    while (quantity.isEmpty()) {
      if (!text.isEmpty()) {
        conversation.say(QUANTITY_HELP);
      }
      PromptReply reply = conversation.ask("How many " + item.name() + "? [1]", QUANTITY_HELP);
      if (!reply.isText()) {
        return unlessBack(reply, "Not added.");
      }
      text = reply.text().isEmpty() ? "1" : TypedDish.digits(reply.text());
      quantity = DialogueContext.number(text, 1, QUANTITY_MAX);
    }
    List<Dish.Choice> chosen = new ArrayList<>();
    Optional<PromptReply> other = chooseAll(chosen);
    if (other.isPresent()) {
      return unlessBack(other.get(), "Not added.");
    }
    BasketEntry entry = new BasketEntry(item, quantity.getAsInt(), chosen, null);
    int inAll = conversation.draft().add(entry).quantity();
    String total = inAll == entry.quantity() ? "" : " That makes " + inAll + ".";
    conversation.say("Added " + entry.label().strip() + "." + total);
    return Optional.empty();
  }

  /** Asks for the options again and keeps the quantity. Returns a reply only if the user quits. */
  Optional<PromptReply> chooseAgain(int line) {
    List<Dish.Choice> chosen = new ArrayList<>();
    Optional<PromptReply> other = chooseAll(chosen);
    if (other.isPresent()) {
      return unlessBack(other.get(), "Not changed.");
    }
    List<BasketEntry> basket = conversation.draft().basket;
    BasketEntry old = basket.get(line);
    basket.set(line, new BasketEntry(item, old.quantity(), chosen, old.note()));
    new BasketEditor(conversation).show();
    return Optional.empty();
  }

  private Optional<PromptReply> unlessBack(PromptReply reply, String what) {
    if (reply.isBack()) {
      conversation.screen().line(what);
      return Optional.empty();
    }
    return Optional.of(reply);
  }

  private Optional<PromptReply> chooseAll(List<Dish.Choice> chosen) {
    for (Dish.Option option : item.options()) {
      Optional<PromptReply> other = choose(option, chosen);
      if (other.isPresent()) {
        return other;
      }
    }
    return Optional.empty();
  }

  private Optional<PromptReply> choose(Dish.Option option, List<Dish.Choice> chosen) {
    List<Dish.Choice> offered = option.offeredWith(chosen);
    if (offered.isEmpty()) {
      return Optional.empty();
    }
    Screen screen = conversation.screen();
    String name = option.name() + " (" + MenuText.howMany(option) + ")";
    Pager pager = new Pager(conversation, (from, to) -> lines(option, chosen, from, to));
    pager.showFirst(offered.size());
    List<String> names = offered.stream().map(Dish.Choice::name).toList();
    List<Dish.Choice> usual =
        offered.stream()
            .filter(it -> it.rules().preselected() && it.soldOut() == null)
            .limit(option.max())
            .toList();
    boolean isNeeded = usual.size() < option.min();
    String ifEmpty =
        usual.isEmpty()
            ? "none"
            : String.join(", ", usual.stream().map(Dish.Choice::name).toList());
    while (true) {
      boolean more = pager.shown() < offered.size();
      PromptReply reply =
          conversation.ask(
              Question.ofWords(
                  name + (more ? ", n for more" : "") + (isNeeded ? "" : " [" + ifEmpty + "]"),
                  "Type numbers or names, separated by commas"
                      + (isNeeded ? "." : ", or press Enter for " + ifEmpty + ".")
                      + (usual.isEmpty() || option.min() > 0 ? "" : " Type 0 for none."),
                  names));
      if (!reply.isText()) {
        return Optional.of(reply);
      }
      if (more && Pager.asksForMore(reply)) {
        pager.showNext(offered.size());
        continue;
      }
      Optional<List<Dish.Choice>> selected =
          reply.text().isEmpty() && !isNeeded
              ? Optional.of(usual)
              : selected(reply.text(), offered, option);
      Optional<Dish.Choice> tooOften = selected.flatMap(all -> aboveLimit(offered, all));
      if (tooOften.isPresent()) {
        screen.paragraph(
            "Invalid selection: at most %d of %s."
                .formatted(tooOften.get().max(), tooOften.get().name()));
        continue;
      }
      if (selected.isPresent()) {
        chosen.addAll(selected.get());
        return Optional.empty();
      }
      screen.paragraph(
          "Invalid selection: "
              + MenuText.howMany(option)
              + " of the options above. Separate several with commas.");
    }
  }

  private List<String> lines(Dish.Option option, List<Dish.Choice> chosen, int from, int to) {
    Screen screen = conversation.screen();
    List<Dish.Choice> offered = option.offeredWith(chosen);
    List<String> lines = new ArrayList<>();
    for (int i = from; i < to; i++) {
      Dish.Choice choice = offered.get(i);
      String label = "  %2d  %s".formatted(i + 1, choice.name());
      lines.add(screen.bill(label, MenuText.price(screen, choice, chosen)));
      lines.addAll(MenuText.choiceNotes(screen, 6, item, choice));
    }
    MenuText.howToChoose(option).ifPresent(lines::add);
    return lines;
  }

  private static Optional<Dish.Choice> aboveLimit(
      List<Dish.Choice> offered, List<Dish.Choice> selected) {
    return offered.stream()
        .filter(it -> it.max() != null)
        .filter(it -> selected.stream().filter(each -> each.isSameAs(it)).count() > it.max())
        .findFirst();
  }

  private static Optional<List<Dish.Choice>> selected(
      String text, List<Dish.Choice> offered, Dish.Option option) {
    List<String> names = offered.stream().map(Dish.Choice::name).toList();
    Set<Integer> indexes = new HashSet<>();
    List<Dish.Choice> selected = new ArrayList<>();
    boolean isNumbers = text.matches("[0-9, ]*");
    for (String part :
        text.isEmpty() || text.equals("0")
            ? new String[0]
            : text.split(isNumbers ? "[, ]+" : " *, *", -1)) {
      Matcher half = ON_HALF.matcher(part);
      boolean isHalf = half.matches();
      OptionalInt index = ListSelection.of(isHalf ? half.group(1) : part, names).index();
      if (index.isEmpty() || (!indexes.add(index.getAsInt()) && !option.repeatable())) {
        return Optional.empty();
      }
      Dish.Choice whole = offered.get(index.getAsInt());
      Optional<Dish.Choice> choice = isHalf ? whole.onHalf(half.group(2)) : Optional.of(whole);
      if (choice.isEmpty()) {
        return Optional.empty();
      }
      selected.add(choice.get());
    }
    boolean fits = selected.size() >= option.min() && selected.size() <= option.max();
    return fits ? Optional.of(selected) : Optional.empty();
  }
}
