package grapevine.ordering.grants;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import org.jspecify.annotations.Nullable;

/**
 * A stored fact: whether a person has yet to say that their account's email address is their own.
 * Whoever had the old password could have confirmed another one. The address is set by a causal
 * update, which a decision cannot read (R23), so the question is about whichever address the
 * account has.
 *
 * @param reason what has raised the question; null once it is answered
 * @param stopsResets whether the address gets no reset link until then
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AddressQuestion(@Nullable Ending reason, boolean stopsResets) {
  public static final AddressQuestion NONE = new AddressQuestion(null, false);

  record MailedLink(boolean mailed) {}

  public static AddressQuestion after(Ending reason) {
    return new AddressQuestion(reason, true);
  }

  public static <E extends Exception> AddressQuestion of(String accountId, FactSource<E> facts)
      throws E {
    return facts.find(key(accountId), AddressQuestion.class).orElse(NONE);
  }

  public void store(String accountId, ForcedState state) {
    if (state.level() >= FeatureLevel.ADDRESS_QUESTIONS) {
      state.keep(key(accountId), this);
      String remains = stopsResets && reason != null ? reason.name() : null;
      new AccessRecorder(state)
          .recordRemoval(Removal.of(Removal.Kind.ADDRESS_QUESTION, accountId, null, remains));
    }
  }

  /**
   * Without this, a restore would give reset links back to a thief's address, or stop those of a
   * kept one.
   */
  public static ForcedResult repeat(Removal removal, ForcedState state) {
    String reason = removal.remains();
    state.keep(key(removal.id()), reason == null ? NONE : after(Ending.valueOf(reason)));
    return ForcedResult.DONE;
  }

  /** Notes that this reset link goes to the account's own address. */
  public static void noteMailedLink(String linkId, ForcedState state) {
    if (state.level() >= FeatureLevel.ADDRESS_QUESTIONS) {
      state.keep(mailedKey(linkId), new MailedLink(true));
    }
  }

  /**
   * A reset by mail does not show whose address it is, so the person is still asked. But whoever
   * reads the address has the account now, and stopping its links could only lock out an honest
   * person who forgets the password again.
   */
  public static void afterReset(String linkId, String accountId, ForcedState state) {
    if (state.get(mailedKey(linkId)).isPresent()) {
      new AddressQuestion(Ending.NEW_PASSWORD, false).store(accountId, state);
    }
  }

  private static String mailedKey(String linkId) {
    return ForcedStorageSchema.key("mailed-link", linkId);
  }

  private static String key(String accountId) {
    return ForcedStorageSchema.key("address-question", accountId);
  }
}
