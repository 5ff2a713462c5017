package grapevine.ordering.mail;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.OperationType;

/**
 * Forced: the reader of a mailbox stops our mails, whoever gives the address, or allows them again.
 */
public record StopMail(String mailbox, boolean stopped) implements ForcedOperation {
  static final OperationType TYPE = new OperationType("stop-mail", StopMail.class);

  public StopMail {
    Bounds.required("mailbox", mailbox, Bounds.ID_CHARS);
  }

  @Override
  public int level() {
    return FeatureLevel.SIXTH;
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    if (stopped != MailFacts.<RuntimeException>isStopped(mailbox, state::find)) {
      state.keep(MailFacts.stoppedKey(mailbox), new MailFacts.Stopped(stopped));
    }
    return ForcedResult.DONE;
  }
}
