package grapevine.ordering.orders;

import grapevine.ordering.Answer;
import grapevine.ordering.orders.OrderReader.Durability;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadCache;
import grapevine.protocol.Payload;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches the serialized answers to queries for single orders, because clients read the same order
 * repeatedly.
 */
public final class OrderAnswerCache {
  /** About 4,000 answers. */
  private static final int BYTES_MAX = 8 << 20;

  /**
   * A cached answer, with the values other than rows that it depends on.
   *
   * @param isSettled whether the order was settled, and so stays; null for a refusal, which is not
   *     cached
   */
  private record CachedAnswer(
      Payload answer, int queryBytes, Boolean isSettled, int level, Durability safety) {
    boolean isTrueIn(CommittedState state, Durability now) {
      return level == state.level()
          && safety.durability() == now.durability()
          && (isSettled
              ? now.settled().covers(safety.settled())
              : now.settled().equals(safety.settled()));
    }
  }

  private final ReadCache<Payload, CachedAnswer> answers =
      ReadCache.of(
          BYTES_MAX,
          known -> known.answer.length() + known.queryBytes,
          known -> known.isSettled != null);

  /**
   * The hashes of recent queries. Many orders are read only once, and caching an answer costs a
   * good part of reading it. So it is cached when its query comes again. A lost write does no harm.
   */
  private final int[] asked = new int[1 << 14];

  /** The answer as this state would give it. Empty if it must be read. */
  public Optional<Payload> find(Payload query, CommittedState state, Durability safety) {
    return answers
        .find(query, state)
        .filter(known -> known.isTrueIn(state, safety))
        .map(CachedAnswer::answer);
  }

  /** Reads the answer to a {@link OrderQuery.GetOrder}, and may cache it. */
  public Payload read(
      Payload query,
      CommittedState state,
      Durability safety,
      ReadCache.Reading<Answer> reading,
      Function<Answer, Payload> encoding)
      throws CommittedState.Outdated {
    int hash = query.hashCode();
    int slot = Math.floorMod(hash, asked.length);
    if (asked[slot] != hash) {
      asked[slot] = hash;
      return encoding.apply(reading.read());
    }
    ReadCache.Reading<CachedAnswer> known =
        () -> {
          Answer answer = reading.read();
          Boolean isSettled =
              answer instanceof OrderQuery.FoundOrder found ? found.order().settled() : null;
          return new CachedAnswer(
              encoding.apply(answer), query.length(), isSettled, state.level(), safety);
        };
    return answers.read(query, state, known).answer;
  }
}
