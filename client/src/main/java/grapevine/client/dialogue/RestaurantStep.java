package grapevine.client.dialogue;

import grapevine.api.Request;
import grapevine.client.json.Page;
import grapevine.client.json.Restaurant;
import grapevine.client.request.Requests;
import grapevine.client.text.RestaurantsText;
import java.util.List;

/** Lists the restaurants that were found and lets the user choose one. */
record RestaurantStep(DialogueContext conversation) {
  private static final String HELP =
      "Type a restaurant's number, name or cuisine; Tab completes names. If there are more restaurants, n"
          + " shows them.";

  DialogueStep run() {
    OrderDraft draft = conversation.draft();
    show();
    while (true) {
      boolean more = !draft.nextCursor.isEmpty();
      List<String> names = draft.restaurants.stream().map(Restaurant::name).toList();
      PromptReply reply =
          conversation.ask(
              Question.ofWords(more ? "Restaurant, n for more" : "Restaurant", HELP, names));
      if (!reply.isText()) {
        return conversation.backOrLeave(reply, DialogueStep.POSTCODE);
      }
      if (more && (reply.says("n") || reply.says("more"))) {
        fetchMore();
        show();
        continue;
      }
      ListSelection chosen = ListSelection.of(reply.text(), names);
      if (chosen.index().isEmpty() && chosen.candidates().isEmpty()) {
        chosen = ListSelection.of(reply.text(), namesWithCuisines());
      }
      if (chosen.index().isPresent()) {
        draft.choose(draft.restaurants.get(chosen.index().getAsInt()));
        return DialogueStep.BASKET;
      }
      conversation.say(chosen.advice("a restaurant", draft.restaurants.size()));
    }
  }

  private List<String> namesWithCuisines() {
    return conversation.draft().restaurants.stream()
        .map(each -> each.name() + " (" + String.join(", ", each.cuisines()) + ")")
        .toList();
  }

  private void show() {
    OrderDraft draft = conversation.draft();
    RestaurantsText.lines(conversation.screen(), draft.restaurants, false)
        .forEach(conversation.screen()::line);
    draft.attributions.forEach(conversation.screen()::paragraph);
    if (draft.restaurants.stream().anyMatch(item -> item.degraded())) {
      conversation.say("This list may be out of date.");
    }
  }

  private void fetchMore() {
    OrderDraft draft = conversation.draft();
    Request next = Requests.page(Requests.restaurants(draft.postcode), null, draft.nextCursor);
    Page<Restaurant> found = conversation.api().send(next).asPageOf(Restaurant.class);
    draft.restaurants.addAll(found.items());
    draft.nextCursor = found.nextCursor();
  }
}
