package grapevine.client.dialogue;

import grapevine.api.GrapevineException;
import grapevine.api.Request;
import grapevine.client.json.Restaurant;
import grapevine.client.request.ExitCode;
import grapevine.client.request.Requests;
import grapevine.common.region.Country;
import java.util.List;

/** Asks for a postcode until restaurants are found near it. */
record PostcodeStep(DialogueContext conversation) {
  private static final int PREFIX_CHARS_MAX = 8;

  DialogueStep run() {
    if (conversation.screen().region().get() == null) {
      conversation.api().tryRegion();
    }
    Country country = conversation.screen().formats().region().conventions();
    String help = help(country);
    while (true) {
      PromptReply reply = conversation.ask(new Question(label(country), help, this::known, true));
      if (!reply.isText()) {
        if (reply.isBack()) {
          conversation.screen().line("This is the first step. Type q to quit.");
          continue;
        }
        return conversation.leave(reply);
      }
      if (reply.text().isEmpty()) {
        conversation.say(help);
      } else if (hasRestaurantsNear(reply.text())) {
        return DialogueStep.RESTAURANT;
      }
    }
  }

  private static String label(Country country) {
    if (country.postcode() == null) {
      return "Area";
    }
    return country.postcode().name() + (country.hasNamedAreas() ? " or area" : "");
  }

  private static String help(Country country) {
    if (!country.hasNamedAreas()) {
      return "Type your full postcode, such as " + country.postcode().example() + ".";
    }
    return country.postcode() == null
        ? "Type the name of your area."
        : "Type your area, your postcode, or both with a comma between.";
  }

  /** The suggestions for Tab; none if the front end does not answer. */
  private List<String> known(String typed) {
    if (typed.isBlank() || typed.length() > PREFIX_CHARS_MAX) {
      return List.of();
    }
    return conversation
        .api()
        .tryOnce(Request.get("/v1/postcodes").withParameter("prefix", typed.strip()))
        .map(answer -> answer.asPageOf(String.class).items())
        .orElse(List.of());
  }

  private boolean hasRestaurantsNear(String postcode) {
    Restaurant.SearchResults found;
    try {
      found =
          conversation
              .api()
              .send(Requests.restaurants(postcode))
              .as(Restaurant.SearchResults.class);
    } catch (GrapevineException failure) {
      ExitCode kind = ExitCode.of(failure);
      boolean anotherPostcodeHelps =
          kind == ExitCode.NOT_FOUND || kind == ExitCode.REFUSED || kind == ExitCode.USAGE;
      if (!anotherPostcodeHelps) {
        throw failure;
      }
      conversation.explain(failure);
      return false;
    }
    if (found.items().isEmpty()) {
      String advice =
          found.elsewhere() == null ? "Try another postcode." : found.elsewhere().advice();
      conversation.say("No restaurant delivers there. " + advice);
      return false;
    }
    OrderDraft draft = conversation.draft();
    draft.postcode = postcode;
    draft.list("", found);
    return true;
  }
}
