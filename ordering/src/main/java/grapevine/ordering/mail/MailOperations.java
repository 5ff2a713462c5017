package grapevine.ordering.mail;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class MailOperations {
  public static final List<OperationType> TYPES =
      List.of(
          AdmitMail.TYPE,
          NoteKeptBack.TYPE,
          RequestMail.TYPE,
          RequestReset.TYPE,
          ConfirmAddress.TYPE,
          StopMail.TYPE);

  private MailOperations() {}
}
