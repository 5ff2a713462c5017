package grapevine.replica.member;

import grapevine.common.release.FeatureLevel;
import grapevine.common.time.Scheduler;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.access.OldOperatorSearch;
import grapevine.ordering.grants.AccessHistory;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.input.InputQueue;
import grapevine.replica.input.InternalUpdateSubmitter;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the {@link OldOperatorSearch} until the state says that it is complete. Every replica
 * manager does, because a repeated update changes nothing. Only the job's own thread uses it.
 */
@NullMarked
public final class OldOperatorJob {
  private static final Duration PAUSE_SEARCHING = Duration.ofMillis(20);
  private static final Duration PAUSE_WAITING = Duration.ofSeconds(2);
  private static final Duration PAUSE_COMPLETE = Duration.ofDays(1);

  private final CommittedStateSource states;
  private final InternalUpdateSubmitter updates;
  private OldOperatorSearch search = OldOperatorSearch.START;

  public OldOperatorJob(CommittedStateSource states, InputQueue queue) {
    this.states = states;
    updates = new InternalUpdateSubmitter(queue);
  }

  public void start(Scheduler scheduler) {
    var unused = scheduler.pace("old-operators", PAUSE_WAITING, this::look);
  }

  private Duration look() throws InterruptedException {
    if (states.newest(CommittedState::level) < FeatureLevel.OLD_OPERATOR_GRANTS) {
      return PAUSE_WAITING;
    }
    if (states.newest(
        state -> new AccessHistory<CommittedState.Outdated>(state::fact).hasAllOperators())) {
      return PAUSE_COMPLETE;
    }
    OldOperatorSearch.Step step = states.newest(search::step);
    if (step.update().isPresent()
        && updates.force(step.update().get()).filter(ForcedResult.DONE::equals).isEmpty()) {
      return PAUSE_WAITING;
    }
    search = step.next();
    return PAUSE_SEARCHING;
  }
}
