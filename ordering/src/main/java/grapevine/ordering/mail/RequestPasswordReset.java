package grapevine.ordering.mail;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.IssueLink;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.AddressQuestion;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Forced update: queues an email with a password reset link, if the account has confirmed an
 * address with its password. The result does not reveal whether a password reset email is sent.
 * Operators get no password reset email, because anyone who could read it, at the mail server or in
 * the mailbox, would control the whole cluster. An address that is in question gets a mail without
 * a link.
 *
 * @param accountId null if no account has the name
 * @param address the hash of what was typed, if that is an address; else null. It counts before the
 *     name, because anybody can choose a name
 * @param linkId that of the secret which {@link MailTokensAndHashes#resetSecret} gives for the task
 * @param language of the mail; null, and then not written, for English
 */
public record RequestPasswordReset(
    Hash128 call,
    String accountId,
    String address,
    String linkId,
    long atMillis,
    @JsonInclude(JsonInclude.Include.NON_NULL) String language)
    implements ForcedOperation {
  private static final Duration LINK_LIFE = Duration.ofHours(1);

  public RequestPasswordReset {
    Bounds.present("call", call);
    Bounds.optional("accountId", accountId, Bounds.ID_CHARS);
    Bounds.optional("address", address, Bounds.ID_CHARS);
    Bounds.required("linkId", linkId, Bounds.ID_CHARS);
    Bounds.optional("language", language, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    Stream.concat(
            Stream.ofNullable(address).flatMap(hash -> holders(hash, state)),
            Stream.ofNullable(accountId))
        .flatMap(
            id ->
                AccountStorageSchema.<RuntimeException>living(state::find, id)
                    .map(fact -> fact.toAccount(id))
                    .stream())
        .filter(account -> account.role() != Role.OPERATOR)
        .findFirst()
        .ifPresent(account -> mail(account, state));
    return ForcedResult.DONE;
  }

  private static Stream<String> holders(String address, ForcedState state) {
    return MailStorageSchema.<RuntimeException>holders(address, state::find).stream();
  }

  private void mail(Account account, ForcedState state) {
    Optional<MailStorageSchema.ConfirmedAddress> confirmed =
        state.find(
            MailStorageSchema.confirmedKey(account.id()), MailStorageSchema.ConfirmedAddress.class);
    if (confirmed.isEmpty() || !MailRateLimit.RESET.allows(account.id(), atMillis, state)) {
      return;
    }
    MailRateLimit.RESET.count(account.id(), account.id(), atMillis, state);
    if (AddressQuestion.<RuntimeException>of(account.id(), state::find).stopsResets()) {
      AccountMailKind.RESET_STOPPED.want(
          call, account.id(), confirmed.get().address(), language, atMillis, state);
      return;
    }
    int turn = account.standingOrFirst().passwordTurn();
    long expiry = atMillis + LINK_LIFE.toMillis();
    OneTimeLink link =
        new OneTimeLink(OneTimeLink.Purpose.RESET, null, null, account.id(), turn, null, expiry);
    new IssueLink(linkId, link).decide(state);
    AddressQuestion.noteMailedLink(linkId, state);
    new AccessRecorder(state).recordGrant(link.accessEntry(linkId), null, atMillis);
    AccountMailKind.RESET.want(
        call, account.id(), confirmed.get().address(), language, atMillis, state);
  }
}
