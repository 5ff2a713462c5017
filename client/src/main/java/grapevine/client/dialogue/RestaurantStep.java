package grapevine.client.dialogue;

import grapevine.api.Request;
import grapevine.client.json.Page;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Requests;
import grapevine.client.text.RestaurantsText;
import grapevine.ordering.text.FoldedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the restaurants near the postcode, searches them, and lets the user choose one. */
final class RestaurantStep {
  private static final int SEARCH_CHARS_MAX = 100;
  private static final String HELP =
      "Type a restaurant's number, or search for a dish, a cuisine or a name, such as pizza. Tab"
          + " completes names. If there are more restaurants, n shows them. b ends a search.";

  private record Choice(Restaurant restaurant, String searchWords) {}

  private final DialogueContext conversation;
  private final OrderDraft draft;
  private final Pager pager;

  RestaurantStep(DialogueContext conversation) {
    this.conversation = conversation;
    this.draft = conversation.draft();
    this.pager = new Pager(conversation, this::lines);
  }

  DialogueStep run() {
    pager.showFirst(draft.restaurants.size());
    while (true) {
      boolean more = pager.shown() < draft.restaurants.size() || !draft.nextCursor.isEmpty();
      List<String> names = draft.restaurants.stream().map(Restaurant::name).toList();
      String question = "Number, or search for food" + (more ? ", n for more" : "");
      PromptReply reply = conversation.ask(Question.ofWords(question, HELP, names));
      if (reply.isBack() && !draft.search.isEmpty()) {
        list("", find(""));
      } else if (!reply.isText()) {
        return conversation.backOrLeave(reply, DialogueStep.POSTCODE);
      } else if (Pager.asksForMore(reply)) {
        showMore(more);
      } else {
        Optional<Choice> choice = selectOrSearch(reply.text(), names);
        if (choice.isPresent()) {
          draft.choose(choice.get().restaurant());
          draft.foundBy = choice.get().searchWords();
          return DialogueStep.BASKET;
        }
      }
    }
  }

  /** Returns the one restaurant that the text means. Otherwise, prints a list or a hint. */
  private Optional<Choice> selectOrSearch(String typed, List<String> names) {
    ListSelection chosen = ListSelection.of(typed, names);
    boolean isNumber = typed.matches("\\d*");
    if (chosen.index().isPresent()) {
      Restaurant restaurant = draft.restaurants.get(chosen.index().getAsInt());
      boolean isItsNumber = DialogueContext.number(typed, 1, names.size()).isPresent();
      if (isItsNumber || FoldedText.of(typed).equals(FoldedText.of(restaurant.name()))) {
        return Optional.of(new Choice(restaurant, draft.search));
      }
    }
    if (isNumber || typed.length() > SEARCH_CHARS_MAX) {
      conversation.say(
          "Type the number of a restaurant, from 1 to " + names.size() + ", or a few words.");
      return Optional.empty();
    }
    return search(typed);
  }

  /** Returns the only match. Otherwise, lists the matches or suggests another word. */
  private Optional<Choice> search(String typed) {
    Restaurant.SearchResults found = find(typed);
    if (found.items().size() == 1 && found.nextCursor().isEmpty()) {
      return Optional.of(new Choice(found.items().get(0), typed));
    }
    if (found.items().isEmpty()) {
      suggest(typed);
    } else {
      list(typed, found);
    }
    return Optional.empty();
  }

  private void suggest(String typed) {
    String nothing = "Nothing here matches \"" + typed + "\". ";
    Optional<String> meant =
        new SearchSuggestion(conversation.api(), draft.postcode, draft.restaurants).of(typed);
    Optional<Restaurant.SearchResults> found =
        meant.map(this::find).filter(results -> !results.items().isEmpty());
    if (found.isEmpty()) {
      conversation.say(nothing + "Try another dish, cuisine or name.");
      return;
    }
    conversation.say(nothing + "Did you mean \"" + meant.orElseThrow() + "\"?");
    list(meant.orElseThrow(), found.get());
  }

  private Restaurant.SearchResults find(String words) {
    return conversation.api().send(request(words)).as(Restaurant.SearchResults.class);
  }

  private Request request(String words) {
    return Requests.restaurants(draft.postcode)
        .withOptionalParameter("q", words.isEmpty() ? null : words);
  }

  private void list(String words, Restaurant.SearchResults found) {
    draft.list(words, found);
    pager.showFirst(draft.restaurants.size());
  }

  private void showMore(boolean isThereMore) {
    int unseen = draft.restaurants.size() - pager.shown();
    if (!isThereMore) {
      conversation.say("There are no more restaurants.");
      return;
    }
    if (!draft.nextCursor.isEmpty() && unseen < conversation.prompt().input().rows()) {
      Request next = Requests.page(request(draft.search), null, draft.nextCursor);
      Page<Restaurant> found = conversation.api().send(next).asPageOf(Restaurant.class);
      draft.restaurants.addAll(found.items());
      draft.nextCursor = found.nextCursor();
    }
    pager.showNext(draft.restaurants.size());
  }

  private List<String> lines(int from, int to) {
    List<String> lines = new ArrayList<>();
    if (!draft.search.isEmpty()) {
      lines.add("Restaurants for \"" + draft.search + "\" (b for all):");
    }
    lines.addAll(RestaurantsText.part(conversation.screen(), draft.restaurants, from, to));
    lines.addAll(draft.attributions);
    if (draft.restaurants.stream().anyMatch(item -> item.degraded())) {
      lines.add("This list may be out of date.");
    }
    return lines;
  }
}
