package grapevine.ordering.mail;

import grapevine.ordering.Bounds;
import grapevine.ordering.ErasedValues;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.RevokeResetLinks;
import grapevine.ordering.migration.OldDecisions;

/**
 * Forced update: records that the owner of an email address has confirmed it for this person, which
 * also cancels an opt-out. When an account confirms an email address, the front end has also
 * checked the password, and a new address revokes the account's password reset links.
 */
public record ConfirmEmailAddress(String personId, MailTokensAndHashes.Hashes hashes, long atMillis)
    implements ForcedOperation {

  public ConfirmEmailAddress {
    Bounds.required("personId", personId, Bounds.ID_CHARS);
    Bounds.present("hashes", hashes);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = MailStorageSchema.confirmedKey(personId);
    MailStorageSchema.ConfirmedAddress confirmed =
        new MailStorageSchema.ConfirmedAddress(hashes.address(), ErasedValues.audienceOf(personId));
    if (OldDecisions.newAddressEndsResetLinks(state)
        && state
            .find(key, MailStorageSchema.ConfirmedAddress.class)
            .filter(confirmed::equals)
            .isEmpty()) {
      RevokeResetLinks.revoke(personId, state);
    }
    state.keep(key, confirmed);
    if (AccountStorageSchema.<RuntimeException>living(state::find, personId).isPresent()) {
      MailStorageSchema.addHolder(hashes.address(), personId, state);
    }
    new RecordUnsentMail(personId, hashes.address(), null, atMillis).decide(state);
    return new SetMailOptOut(hashes.mailbox(), false).decide(state);
  }

  /** The account's address is no longer confirmed, so it gets no reset link. */
  public static ForcedResult undo(String accountId, ForcedState state) {
    String key = MailStorageSchema.confirmedKey(accountId);
    if (AccountStorageSchema.<RuntimeException>living(state::find, accountId).isPresent()) {
      state.keep(
          key, new MailStorageSchema.ConfirmedAddress("", ErasedValues.audienceOf(accountId)));
    }
    return ForcedResult.DONE;
  }

  @Override
  public String person() {
    return personId;
  }
}
