package grapevine.ordering.restaurants;

import grapevine.ordering.Bounds;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import org.jspecify.annotations.NullMarked;

/** The owner's legal notice and terms of sale, as plain text. Each is empty if there is none. */
@NullMarked
public record LegalTexts(String notice, String terms) {
  public static final int NOTICE_CHARS = 10_000;
  public static final int TERMS_CHARS = 100_000;

  public static final LegalTexts NONE = new LegalTexts("", "");

  public LegalTexts {
    Bounds.present("notice", notice);
    Bounds.present("terms", terms);
    Bounds.optional("notice", notice, NOTICE_CHARS);
    Bounds.optional("terms", terms, TERMS_CHARS);
  }

  public static LegalTexts of(String restaurantId, CommittedState state)
      throws CommittedState.Outdated {
    return LastWriteRegisters.remembered(
            RestaurantEdit.SetLegalTexts.class,
            RestaurantEdit.SetLegalTexts.KIND,
            RestaurantEdit::restaurantId,
            restaurantId,
            state)
        .map(RestaurantEdit.SetLegalTexts::texts)
        .orElse(NONE);
  }
}
