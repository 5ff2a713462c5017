package grapevine.serve.problems;

import grapevine.common.ShellWord;
import grapevine.common.region.Translator;
import grapevine.replica.RunningReplica;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** Tells the operators that a machine stops because it is behind its backups. For one use. */
public final class ClosingAlert {
  private static final int TRIES_MAX = 4;

  private final ProblemMonitor.Host host;
  private final OperatorAlerts operators;

  public ClosingAlert(ProblemMonitor.Host host, RunningReplica replica) {
    this.host = host;
    operators = new OperatorAlerts(replica, host.key(), host.settings().publicUrl());
  }

  /**
   * Returns when the machine may stop.
   *
   * @param hasPeers they lack the same, but know that only when they have this machine's report
   */
  public void send(boolean hasPeers) throws InterruptedException {
    Duration pause = ProblemMonitor.PAUSE;
    for (int tried = 1; !operators.tellOthers(null, this::message) && tried < TRIES_MAX; tried++) {
      Thread.sleep(pause.toMillis());
    }
    if (hasPeers) {
      Thread.sleep(pause.multipliedBy(2).toMillis());
    }
  }

  private OperatorAlerts.Message message(Translator translator) {
    Map<String, ?> values =
        Map.of(
            "host", String.valueOf(URI.create(host.settings().publicUrl()).getHost()),
            "machine", host.settings().label(),
            "command", "grapevine doctor --data " + ShellWord.of(host.data().toAbsolutePath()));
    String title = translator.text("A server of {{host}} has stopped", values);
    String text =
        translator.text(
            "The backups are newer than the data of {{machine}}, so it takes no orders. Its disk was rolled back, or it is a clone. If your shop is down, run this on that server, and do what it says: {{command}}",
            values);
    String why = translator.text("You get this email because you are an operator of this shop.");
    return new OperatorAlerts.Message(title, text, title, "%s\n\n%s\n".formatted(text, why));
  }
}
