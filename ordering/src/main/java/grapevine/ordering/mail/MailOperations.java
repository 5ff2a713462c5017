package grapevine.ordering.mail;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** The operations of this feature. */
public final class MailOperations {
  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("admit-mail", AdmitMail.class).since(FeatureLevel.SIXTH),
          new OperationType("note-kept-back", NoteKeptBack.class).since(FeatureLevel.SIXTH),
          new OperationType("request-mail", RequestMail.class).since(FeatureLevel.SIXTH),
          new OperationType("request-reset", RequestReset.class).since(FeatureLevel.SIXTH),
          new OperationType("confirm-address", ConfirmAddress.class).since(FeatureLevel.SIXTH),
          new OperationType("stop-mail", StopMail.class).since(FeatureLevel.SIXTH));

  private MailOperations() {}
}
