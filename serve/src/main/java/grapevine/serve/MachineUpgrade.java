package grapevine.serve;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.time.HostClock;
import grapevine.common.upkeep.RestartTurn;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.kitchens.ShopActivity;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CommittedStateSource;
import grapevine.replica.RunningReplica;
import grapevine.replica.endpoint.MachineEndpoint;
import grapevine.serve.backup.MarkedBackup;
import grapevine.serve.host.Programs;
import grapevine.serve.problems.ProblemMonitor;
import grapevine.serve.problems.UpgradeWatch;
import grapevine.serve.upgrade.AutomaticRestart;
import grapevine.serve.upgrade.LevelHold;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Wires up a running machine's part in upgrades, and answers the commands about it. */
record MachineUpgrade(UpgradeWatch watch) {
  static final String STATUS = MachineEndpoint.PREFIX + "upgrade";
  static final String FINISH = MachineEndpoint.PREFIX + "finish-upgrade";

  /**
   * @param level the agreed feature level
   * @param finishesAt an ISO time: when the level rises if all goes well; null unless the day of
   *     waiting is under way
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Status(int level, @Nullable String finishesAt, boolean javaUpdated) {}

  /**
   * @param exit ends the process for a restart
   */
  static MachineUpgrade of(ProblemMonitor.Host host, RunningReplica replica, Runnable exit) {
    HostClock clock = replica.scheduler().clock();
    CommittedStateSource states = replica.readers().get();
    LocalApi api = new LocalApi(host.settings(), host.key());
    AutomaticRestart restart =
        new AutomaticRestart(
            new AutomaticRestart.Host(
                host.settings().number(),
                host.data(),
                Path.of(System.getProperty("java.home")),
                Programs::javaStarts,
                System.getenv("GRAPEVINE_SERVICE") != null,
                new MarkedBackup(host.data(), host.settings(), host.key(), api::drill)::make,
                exit),
            clock,
            replica.scheduler().executor("marked-backup"),
            () -> states.newest(state -> business(state, clock.instant())));
    return new MachineUpgrade(
        new UpgradeWatch(new LevelHold(host.data(), replica.level(), clock), restart));
  }

  static RestartTurn.Business business(CommittedState state, Instant now)
      throws CommittedState.Outdated {
    ShopActivity activity = ShopActivity.in(state, now.toEpochMilli());
    int hour = now.atZone(new FactReader(state, false).region().zone()).getHour();
    return new RestartTurn.Business(activity.isOpen(), activity.hasOpenOrders(), hour);
  }

  Status answer(String path) throws MachineEndpoint.Refused {
    LevelHold hold = watch.hold();
    if (path.equals(FINISH)) {
      finish(hold);
    }
    try {
      String finishesAt = hold.risesAt().map(Instant::toString).orElse(null);
      return new Status(hold.agreed(), finishesAt, watch.restart().isJavaUpdated());
    } catch (IOException e) {
      throw new MachineEndpoint.Refused("The files of the upgrade cannot be used: " + e);
    }
  }

  private static void finish(LevelHold hold) throws MachineEndpoint.Refused {
    try {
      if (!hold.finish()) {
        throw new MachineEndpoint.Refused(
            "The upgrade is not finished, because not every machine answers and runs this release. 'grapevine cluster' shows which. Upgrade or start it, and try again.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new MachineEndpoint.Refused("The machine is stopping. Try again.");
    }
  }
}
