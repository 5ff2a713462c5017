package grapevine.client.dialogue;

import grapevine.client.json.Dish;
import grapevine.client.json.Menu;
import grapevine.client.request.Requests;
import grapevine.client.text.MenuText;
import grapevine.client.text.RestaurantsText;
import grapevine.client.text.Screen;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** Shows the menu and fills the basket. */
record BasketStep(DialogueContext conversation) {
  private static final int LINES_MAX = 50;
  private static final List<String> WORDS =
      List.of("menu", "basket", "remove ", "change ", "options ", "note ", "checkout");
  private static final String HELP =
      """
      To add a dish, type its number or name, then how many: 3 2 adds two of dish 3, and so\
       does 2x 3.
      v (or basket) shows your basket, m (or menu) shows the menu, and n more of it.
      r 1 (or remove 1) removes line 1 from your basket. n 1 3 (or change 1 3) changes its\
       quantity to 3. o 1 (or options 1) lets you choose its options again.\
       note 1 no onions tells the kitchen.
      c (or checkout) shows the bill.\
      """;

  DialogueStep run() {
    OrderDraft draft = conversation.draft();
    if (draft.menu == null) {
      draft.menu = conversation.api().send(Requests.menu(draft.restaurant.id())).as(Menu.class);
    }
    int size = draft.menu.dishes().size();
    Pager menu = new Pager(conversation, this::menuLines);
    menu.showFirst(size);
    while (true) {
      conversation.screen().line("");
      boolean more = menu.shown() < size;
      String question = "Dish, " + (more ? "n for more, " : "") + "v for basket, c to check out";
      PromptReply reply = conversation.ask(Question.ofWords(question, HELP, completions()));
      if (!reply.isText()) {
        return conversation.backOrLeave(reply, DialogueStep.RESTAURANT);
      }
      if (reply.says("m") || reply.says("menu")) {
        menu.showFirst(size);
        continue;
      }
      if (more && Pager.asksForMore(reply)) {
        menu.showNext(size);
        continue;
      }
      if (reply.says("c") || reply.says("checkout")) {
        if (!draft.basket.isEmpty()) {
          return DialogueStep.REVIEW;
        }
        conversation.say("The basket is empty: type the number of a dish first.");
        continue;
      }
      Optional<PromptReply> ending = act(reply.text());
      if (ending.isPresent()) {
        return conversation.leave(ending.get());
      }
    }
  }

  private List<String> completions() {
    List<String> words = new ArrayList<>(WORDS);
    words.addAll(names());
    return words;
  }

  /** Carries out what was typed. Returns a reply only if the user quits while choosing options. */
  private Optional<PromptReply> act(String text) {
    String[] words = text.split(" +", -1);
    BasketEditor lines = new BasketEditor(conversation);
    String second = words.length > 1 ? words[1] : "";
    switch (words[0].toLowerCase(Locale.ROOT)) {
      case "v", "basket" -> lines.show();
      case "r", "remove" -> lines.remove(second);
      case "n", "change" -> lines.change(second, words.length == 3 ? words[2] : "");
      case "note" -> lines.note(second, words.length < 3 ? "" : text.split(" +", 3)[2]);
      case "o", "options" -> {
        return lines.chooseAgain(second);
      }
      default -> {
        return add(text);
      }
    }
    return Optional.empty();
  }

  private Optional<PromptReply> add(String text) {
    Screen screen = conversation.screen();
    List<Dish> items = conversation.draft().menu.dishes();
    TypedDish typed = TypedDish.of(text, names());
    ListSelection chosen = typed.dish();
    OptionalInt index = chosen.index();
    if (index.isEmpty()) {
      screen.paragraph(
          chosen.advice("a dish", items.size())
              + (chosen.candidates().isEmpty() ? " Type ? for help." : ""));
      return Optional.empty();
    }
    Dish item = items.get(index.getAsInt());
    if (!item.isInStock()) {
      screen.paragraph(item.name() + " is sold out; choose another dish.");
      return Optional.empty();
    }
    if (conversation.draft().basket.size() == LINES_MAX) {
      screen.paragraph("The basket is full (" + LINES_MAX + " lines). Type c to check out.");
      return Optional.empty();
    }
    return new DishQuestions(conversation, item).add(typed.quantity());
  }

  private List<String> names() {
    return conversation.draft().menu.dishes().stream().map(Dish::name).toList();
  }

  private List<String> menuLines(int from, int to) {
    Screen screen = conversation.screen();
    OrderDraft draft = conversation.draft();
    List<String> lines = new ArrayList<>(List.of(screen.bold(draft.restaurant.name())));
    RestaurantsText.opening(screen.formats(), draft.restaurant).ifPresent(lines::add);
    lines.addAll(MenuText.part(screen, draft.menu, from, to));
    if (from == 0) {
      List<String> names = names();
      OptionalInt sought = ListSelection.of(draft.foundBy, names).index();
      if (sought.isPresent() && sought.getAsInt() >= to) {
        lines.add("Further down: " + ListSelection.numbered(names, sought.getAsInt()));
      }
      if (!draft.basket.isEmpty()) {
        int dishes = draft.basket.stream().mapToInt(BasketEntry::quantity).sum();
        lines.add("Your basket here has " + dishes + (dishes == 1 ? " dish." : " dishes."));
      }
    }
    return lines;
  }
}
