package grapevine.protocol;

import java.util.Optional;

/**
 * A {@link Value} that delegates every call to another value. A subclass overrides the methods that
 * it wants to observe.
 */
public abstract class ForwardingValue implements Value {
  private final Value value;

  protected ForwardingValue(Value value) {
    this.value = value;
  }

  @Override
  public void apply(LogRecord record) {
    value.apply(record);
  }

  @Override
  public void reconcile(LogRecord record) {
    value.reconcile(record);
  }

  @Override
  public Decision decide(LogRecord record) {
    return value.decide(record);
  }

  @Override
  public Optional<Decision> decision(CallId callId) {
    return value.decision(callId);
  }

  @Override
  public long digest() {
    return value.digest();
  }
}
