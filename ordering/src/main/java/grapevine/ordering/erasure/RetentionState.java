package grapevine.ordering.erasure;

import grapevine.ordering.FactSource;
import grapevine.ordering.ForcedState;
import grapevine.ordering.ForcedStorageSchema;
import grapevine.ordering.cluster.SettingsFact;
import grapevine.protocol.MemberId;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A stored fact: the last erasure of old orders, and which members ask for the next one.
 *
 * @param erasureId null before the first
 * @param months the retention for which the last one was asked
 * @param clocks by member: the time at which it has asked
 */
record RetentionState(
    String erasureId, long askedAtMillis, int months, SortedMap<String, Long> clocks) {
  static final String KEY = ForcedStorageSchema.key("retention");
  static final long DAY_MILLIS = TimeUnit.DAYS.toMillis(1);

  private static final RetentionState NONE = new RetentionState(null, 0, 0, new TreeMap<>());

  RetentionState {
    clocks = Collections.unmodifiableSortedMap(new TreeMap<>(clocks));
  }

  static <E extends Exception> RetentionState in(FactSource<E> facts) throws E {
    return facts.find(KEY, RetentionState.class).orElse(NONE);
  }

  static RetentionState in(ForcedState state) {
    return RetentionState.<RuntimeException>in(state::find);
  }

  /** Counts calendar months in UTC, because members can differ in their tables of time zones. */
  static ErasureScope dueAt(long nowMillis, int months) {
    Instant now = Instant.ofEpochMilli(nowMillis);
    return ErasureScope.before(
        now.atOffset(ZoneOffset.UTC).minusMonths(months).toInstant().toEpochMilli());
  }

  /** Whether a day has passed since the last erasure, or the retention is shorter by now. */
  boolean isOutdated(int monthsNow, long nowMillis) {
    return erasureId == null
        || monthsNow < months
        || Math.abs(nowMillis - askedAtMillis) >= DAY_MILLIS;
  }

  /** After half a day a member asks again, so that its clock still counts for the others. */
  boolean hasAsked(MemberId member, long nowMillis) {
    Long at = clocks.get(member.toString());
    return at != null && Math.abs(nowMillis - at) < DAY_MILLIS / 2;
  }

  /** R32: an older release may have begun the last erasure while its clock was ahead. */
  ErasureScope trustedScopeOf(Erasure erasure, long trustedMillis) {
    if (!erasure.id().equals(erasureId) || askedAtMillis < trustedMillis + DAY_MILLIS) {
      return erasure.scope();
    }
    ErasureScope due = dueAt(trustedMillis, months);
    return due.beforeMillis() < erasure.scope().beforeMillis() ? due : erasure.scope();
  }

  /** What is left of an erasure's scope if the operator has lengthened or ended the retention. */
  static ErasureScope stillDue(Erasure erasure, ForcedState state) {
    if (erasure.scope().beforeMillis() == null || !erasure.id().equals(in(state).erasureId)) {
      return erasure.scope();
    }
    ErasureScope due =
        SettingsFact.in(state)
            .retentionMonths()
            .map(monthsNow -> dueAt(erasure.askedAtMillis(), monthsNow))
            .orElse(ErasureScope.before(0));
    return due.beforeMillis() < erasure.scope().beforeMillis() ? due : erasure.scope();
  }
}
