package grapevine.ordering.mail;

import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedState;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * To whom a mail goes, as decisions know it.
 *
 * @param network the hash of the network from which the address was given; null if it is not known
 */
public record Addressee(String personId, MailKeys.Hashes hashes, String network) {
  public Addressee {
    Bounds.required("personId", personId, Bounds.ID_CHARS);
    Bounds.present("hashes", hashes);
    Bounds.optional("network", network, Bounds.ID_CHARS);
  }

  /** Counts against all limits for unconfirmed addresses, or against none and says why not. */
  Optional<Hindrance> admit(long atMillis, ForcedState state) {
    Map<MailLimit, String> subjects = new EnumMap<>(MailLimit.class);
    subjects.put(MailLimit.MAILBOX, hashes.mailbox());
    subjects.put(MailLimit.PERSON, personId);
    // This count has to outlive an erasure. So many thousands of networks share it, and it names
    // none.
    subjects.put(MailLimit.NETWORK, Integer.toHexString(Objects.hashCode(network) & 0xffff));
    subjects.put(MailLimit.CLUSTER, "");
    Optional<Hindrance> hindrance =
        MailFacts.<RuntimeException>isStopped(hashes.mailbox(), state::find)
            ? Optional.of(Hindrance.STOPPED)
            : subjects.keySet().stream()
                .filter(limit -> !limit.allows(subjects.get(limit), atMillis, state))
                .map(limit -> limit.hindrance)
                .findFirst();
    if (hindrance.isEmpty()) {
      subjects.forEach((limit, subject) -> limit.count(subject, personId, atMillis, state));
    }
    new NoteKeptBack(personId, hashes.address(), hindrance.orElse(null), atMillis).decide(state);
    return hindrance;
  }
}
