package grapevine.ordering.secondfactor;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.Hash128;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedState;
import grapevine.ordering.mail.AccountMailKind;
import org.jspecify.annotations.Nullable;

/**
 * What a change of a second factor needs to send its email.
 *
 * @param call the id of the change, from which that of the email derives
 * @param language null for English
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountNotice(Hash128 call, long atMillis, @Nullable String language) {
  public AccountNotice {
    Bounds.present("call", call);
    Bounds.optional("language", language, Bounds.ID_CHARS);
  }

  void send(AccountMailKind kind, String accountId, ForcedState state) {
    kind.wantAtConfirmedAddress(call, accountId, language, atMillis, state);
  }
}
