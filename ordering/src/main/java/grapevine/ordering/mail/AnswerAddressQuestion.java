package grapevine.ordering.mail;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.grants.AddressQuestion;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Forced update: a person answers their {@link AddressQuestion} by keeping, replacing or removing
 * the address. The decision checks the session again, because a front end trusts a thief's session
 * for some seconds after the new password.
 *
 * @param passwordTurn that of the session
 * @param keepsConfirmed whether the person keeps the address that was confirmed last. If not, that
 *     confirmation ends, so that it does not count again if its address comes back
 */
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AnswerAddressQuestion(
    String accountId, String sessionId, @Nullable Integer passwordTurn, boolean keepsConfirmed)
    implements ForcedOperation {
  static final OperationType TYPE =
      new OperationType("answer-address-question", AnswerAddressQuestion.class)
          .since(FeatureLevel.ADDRESS_QUESTIONS);

  public AnswerAddressQuestion {
    Bounds.required("accountId", accountId, Bounds.ID_CHARS);
    Bounds.required("sessionId", sessionId, Bounds.ID_CHARS);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (AccountStorageSchema.<RuntimeException>living(state::find, accountId)
        .map(fact -> fact.toAccount(accountId).standingOrFirst())
        .filter(standing -> !standing.hasEnded(sessionId, passwordTurn))
        .isEmpty()) {
      return new ForcedResult.AccessEnded();
    }
    AddressQuestion.NONE.store(accountId, state);
    return keepsConfirmed ? ForcedResult.DONE : ConfirmEmailAddress.undo(accountId, state);
  }
}
