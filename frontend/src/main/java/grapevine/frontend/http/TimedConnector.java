package grapevine.frontend.http;

import grapevine.common.StandingDelay;
import java.io.IOException;
import java.nio.channels.Selector;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.NullMarked;

/**
 * A connector that knows how long requests wait in their sockets. A selector's thread handles all
 * sockets that are ready before it looks for more. Admission control cannot see that queue.
 */
@NullMarked
final class TimedConnector extends ServerConnector {
  TimedConnector(
      Server server,
      Executor executor,
      int acceptors,
      int selectors,
      ConnectionFactory... protocols) {
    super(server, executor, null, null, acceptors, selectors, protocols);
  }

  /** At the busiest selector. Any thread. */
  long waitNanos() {
    long nowNanos = System.nanoTime();
    long longest = 0;
    for (TimedSelector selector : getSelectorManager().getBeans(TimedSelector.class)) {
      longest = Math.max(longest, selector.waitNanos(nowNanos));
    }
    return longest;
  }

  @Override
  protected SelectorManager newSelectorManager(
      Executor executor, Scheduler scheduler, int selectors) {
    return new ServerConnectorManager(executor, scheduler, selectors) {
      @Override
      protected ManagedSelector newSelector(int id) {
        return new TimedSelector(this, id);
      }
    };
  }

  private static final class TimedSelector extends ManagedSelector {
    private final StandingDelay turns = new StandingDelay();
    private volatile long selectedNanos = System.nanoTime();
    private volatile boolean isInTurn;

    TimedSelector(SelectorManager manager, int id) {
      super(manager, id);
    }

    @Override
    protected int select(Selector selector) throws IOException {
      isInTurn = false;
      turns.record(selectedNanos, System.nanoTime());
      int ready = super.select(selector);
      selectedNanos = System.nanoTime();
      isInTurn = true;
      return ready;
    }

    long waitNanos(long nowNanos) {
      return isInTurn ? turns.nanosDuring(selectedNanos, nowNanos) : turns.nanos(nowNanos);
    }
  }
}
