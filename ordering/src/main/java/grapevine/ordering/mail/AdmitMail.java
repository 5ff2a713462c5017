package grapevine.ordering.mail;

import grapevine.ordering.Bounds;
import grapevine.ordering.Erased;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Forced: decides whether a mail about an order may go to an unconfirmed address. Only the order's
 * first mail counts against the limits, so whoever got the confirmation also gets the refusal.
 */
public record AdmitMail(String taskId, String orderId, String occasion, Addressee to, long atMillis)
    implements ForcedOperation {

  public AdmitMail {
    Bounds.required("taskId", taskId, Bounds.ID_CHARS);
    Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    Bounds.required("occasion", occasion, Bounds.ID_CHARS);
    Bounds.present("to", to);
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    String key = MailFacts.admittedKey(orderId, to.hashes().mailbox());
    SortedMap<String, String> tasks =
        new TreeMap<>(
            state.find(key, MailFacts.Admitted.class).orElse(MailFacts.Admitted.NONE).tasks());
    Optional<Hindrance> hindrance = tasks.isEmpty() ? to.admit(atMillis, state) : Optional.empty();
    if (hindrance.isPresent()) {
      state.keep(
          key, new MailFacts.Admitted(tasks, taskId, hindrance.get(), Erased.audienceOf(orderId)));
    } else {
      tasks.putIfAbsent(occasion, taskId);
      state.keep(key, new MailFacts.Admitted(tasks, null, null, Erased.audienceOf(orderId)));
    }
    return ForcedResult.DONE;
  }
}
