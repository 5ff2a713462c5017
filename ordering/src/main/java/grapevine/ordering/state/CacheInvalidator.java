package grapevine.ordering.state;

import grapevine.ordering.IndexEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;

/**
 * Invalidates cached values. Each cached value comes with the keys that were read to compute it,
 * and the writer reports the keys of each row before it lets readers see that row. A cached value
 * that has not been invalidated is therefore correct for the state from which it was read, and for
 * every later state. Thread-safe.
 */
public final class CacheInvalidator {
  /** A value is not cached if more keys than this have changed while it was being read. */
  static final int CHANGES_MAX = 8_192;

  /** The rows under a key, between two values of {@link IndexEntry#atMillis}, both included. */
  record Read(long key, long fromMillis, long untilMillis) {
    static Read all(long key) {
      return new Read(key, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private boolean covers(Change change) {
      return key == change.key && fromMillis <= change.atMillis && change.atMillis <= untilMillis;
    }
  }

  private record Change(long key, long atMillis, long sequence) {}

  /** A cached value, and what it depends on. */
  final class Entry<V> {
    /** Of the view in which the value was read. */
    final long sequence;

    final List<Read> reads;

    /** Null once the entry is invalid. */
    final AtomicReference<V> value;

    private final LongConsumer onChange;
    private final List<Link> links = new ArrayList<>();

    private Entry(V value, long sequence, List<Read> reads, LongConsumer onChange) {
      this.value = new AtomicReference<>(value);
      this.sequence = sequence;
      this.reads = reads;
      this.onChange = onChange;
    }

    void invalidate() {
      synchronized (CacheInvalidator.this) {
        value.set(null);
        links.forEach(CacheInvalidator.this::unlink);
        links.clear();
      }
    }

    private void changedAt(long changeSequence) {
      invalidate();
      onChange.accept(changeSequence);
    }
  }

  /**
   * A node in the list of cached values that have read a key. The list is doubly linked, because
   * most keys have one reader but some have many.
   */
  private static final class Link {
    private final Read read;
    private final Entry<?> entry;
    private Link previous;
    private Link next;

    Link(Read read, Entry<?> entry) {
      this.read = read;
      this.entry = entry;
    }
  }

  private final Map<Long, Link> firstLinks = new HashMap<>();

  /** The newest first. They show what has changed between a reader's view and now. */
  private final Deque<Change> lastChanges = new ArrayDeque<>();

  private long droppedSequence;

  /** Counts the calls of {@link #invalidateAll}, whose cause has no sequence number. */
  private volatile long generation;

  /** A reader notes this before it reads anything. */
  long generation() {
    return generation;
  }

  /**
   * @param sequence of the view in which the value was read
   * @param readGeneration the {@link #generation} before the value was read
   * @param onChange gets the sequence number of the row that invalidates the value, which can be at
   *     once. It must not block
   */
  synchronized <V> Entry<V> add(
      V value, long sequence, long readGeneration, Set<Read> reads, LongConsumer onChange) {
    Entry<V> entry = new Entry<>(value, sequence, List.copyOf(reads), onChange);
    for (Read read : reads) {
      Link link = new Link(read, entry);
      link.next = firstLinks.put(read.key, link);
      if (link.next != null) {
        link.next.previous = link;
      }
      entry.links.add(link);
    }
    if (readGeneration != generation) {
      entry.changedAt(sequence);
    }
    if (sequence < droppedSequence) {
      entry.changedAt(droppedSequence);
    }
    for (Change change : lastChanges) {
      if (change.sequence <= sequence) {
        break;
      }
      if (readersOf(change).contains(entry)) {
        entry.changedAt(change.sequence);
      }
    }
    return entry;
  }

  /** A row was added or replaced by the row with this sequence number. */
  public synchronized void changed(OperationRow row, long sequence) {
    long atMillis = row.indexEntry().atMillis();
    changed(row.callId().high(), atMillis, sequence);
    for (RowIndex index : RowIndex.values()) {
      Long key = index.of(row.indexEntry());
      if (key != null) {
        changed(key, atMillis, sequence);
      }
    }
  }

  public synchronized void changed(long key, long atMillis, long sequence) {
    Change change = new Change(key, atMillis, sequence);
    lastChanges.addFirst(change);
    if (lastChanges.size() > CHANGES_MAX) {
      droppedSequence = lastChanges.removeLast().sequence;
    }
    readersOf(change).forEach(entry -> entry.changedAt(sequence));
  }

  /** Also invalidates the values that are being read now. */
  synchronized void invalidateAll() {
    generation++;
    for (Long key : List.copyOf(firstLinks.keySet())) {
      while (firstLinks.containsKey(key)) {
        Entry<?> entry = firstLinks.get(key).entry;
        entry.changedAt(entry.sequence);
      }
    }
  }

  /** How many keys the valid entries have read. */
  synchronized int keys() {
    return firstLinks.size();
  }

  private List<Entry<?>> readersOf(Change change) {
    List<Entry<?>> readers = new ArrayList<>();
    for (Link link = firstLinks.get(change.key); link != null; link = link.next) {
      if (link.read.covers(change)) {
        readers.add(link.entry);
      }
    }
    return readers;
  }

  private void unlink(Link link) {
    if (link.next != null) {
      link.next.previous = link.previous;
    }
    if (link.previous != null) {
      link.previous.next = link.next;
    } else if (link.next != null) {
      firstLinks.put(link.read.key, link.next);
    } else {
      firstLinks.remove(link.read.key);
    }
  }
}
