package grapevine.ordering.mail;

import grapevine.ordering.OperationType;
import java.util.List;

/** Lists the operation types of the package {@code mail}. */
public final class MailOperationTypes {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("admit-mail", CheckMailRateLimit.class),
          new OperationType("note-kept-back", RecordUnsentMail.class),
          new OperationType("request-mail", RequestConfirmationMail.class),
          new OperationType("request-reset", RequestPasswordReset.class),
          new OperationType("confirm-address", ConfirmEmailAddress.class),
          AnswerAddressQuestion.TYPE,
          new OperationType("stop-mail", SetMailOptOut.class));

  private MailOperationTypes() {}
}
