package grapevine.protocol;

import java.util.List;

/**
 * A {@link Journal} that delegates every call to another journal. A subclass overrides the methods
 * that it wants to observe.
 */
public abstract class ForwardingJournal implements Journal {
  private final Journal journal;

  protected ForwardingJournal(Journal journal) {
    this.journal = journal;
  }

  @Override
  public void append(LogRecord record) {
    journal.append(record);
  }

  @Override
  public void discard(VectorTimestamp floor) {
    journal.discard(floor);
  }

  @Override
  public void save(List<Member> members, DurableState.Timestamps timestamps) {
    journal.save(members, timestamps);
  }

  @Override
  public boolean hasWork() {
    return journal.hasWork();
  }

  @Override
  public void commit() {
    journal.commit();
  }
}
