package grapevine.standin;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * The faults to inject into calls to the simulated Stripe API. Injected faults do not affect the
 * checkout page. Thread-safe.
 */
public final class StripeFaults {
  private static final int WAITING_MAX = 1_000;

  private final Map<StripeOperation, Queue<Fault>> planned = new EnumMap<>(StripeOperation.class);
  private final Map<StripeOperation, Long> counts = new EnumMap<>(StripeOperation.class);
  private final List<Stalled> stalled = new ArrayList<>();
  private final Set<String> disconnected = new HashSet<>();
  private Service service = Service.UP;

  public enum Fault {
    NONE,
    /** The work is done, and the connection breaks during the answer. */
    LOSE_ANSWER,
    /** Nothing is done. The answer is 500, and it is stored under the key. */
    ERROR_BEFORE,
    /** The work is done. The answer is 500 all the same, and it is stored under the key. */
    ERROR_AFTER,
    /** 429. Nothing is done or stored. */
    TOO_MANY,
    /** 403, as for a restricted key that lacks a permission. Nothing is done or stored. */
    NO_PERMISSION,
    /** The call keeps its key, and does its work only at {@link #resume}. */
    STALL,
    /** The next call that succeeds does its work at once, and answers only at {@link #resume}. */
    STALL_ANSWER
  }

  public enum Service {
    UP,
    /** Every call's connection is closed at once. */
    DOWN,
    /** Every call stalls. */
    STILL
  }

  private record Stalled(int callerPort, Runnable rest) {}

  StripeFaults() {}

  /**
   * Several faults for one operation are injected in turn. A replayed response does not use one up.
   */
  public synchronized void next(StripeOperation call, Fault fault) {
    Queue<Fault> queue = planned.computeIfAbsent(call, kind -> new ArrayDeque<>());
    requireRoom(queue.size());
    queue.add(fault);
  }

  /** Coming up also resumes the stalled calls. */
  public void setService(Service next) {
    synchronized (this) {
      service = next;
    }
    if (next == Service.UP) {
      resume();
    }
  }

  /** The stalled calls do their work now, even if their callers have given up. */
  public void resume() {
    List<Stalled> calls;
    synchronized (this) {
      calls = List.copyOf(stalled);
      stalled.clear();
    }
    calls.forEach(call -> call.rest().run());
  }

  /** Every account is connected to the key, until this is called for it. */
  public synchronized void disconnect(String account) {
    requireRoom(disconnected.size());
    disconnected.add(account);
  }

  /** Forgets what is planned, connects all accounts, and comes up. */
  public void heal() {
    synchronized (this) {
      planned.clear();
      disconnected.clear();
    }
    setService(Service.UP);
  }

  public synchronized int stalled() {
    return stalled.size();
  }

  /** The ports from which the stalled calls came. A script finds the waiting process by them. */
  synchronized List<Integer> stalledPorts() {
    return stalled.stream().map(Stalled::callerPort).toList();
  }

  /** How many calls of this kind have arrived with the right key. */
  public synchronized long count(StripeOperation call) {
    return counts.getOrDefault(call, 0L);
  }

  synchronized void arrived(StripeOperation call) {
    counts.merge(call, 1L, Long::sum);
  }

  synchronized boolean isDown() {
    return service == Service.DOWN;
  }

  synchronized boolean isConnected(String account) {
    return !disconnected.contains(account);
  }

  synchronized Fault take(StripeOperation call) {
    Queue<Fault> queue = planned.get(call);
    return queue == null || queue.isEmpty() ? Fault.NONE : queue.remove();
  }

  /** Runs the work now or at {@link #resume}. Returns false if too many calls wait already. */
  boolean runOrStall(Fault fault, int callerPort, Runnable work) {
    synchronized (this) {
      if (fault == Fault.STALL || service == Service.STILL) {
        return stalled.size() < WAITING_MAX && stalled.add(new Stalled(callerPort, work));
      }
    }
    work.run();
    return true;
  }

  private static void requireRoom(int size) {
    if (size >= WAITING_MAX) {
      throw StripeApiException.invalid(null, "No more than " + WAITING_MAX + " of these are kept.");
    }
  }
}
