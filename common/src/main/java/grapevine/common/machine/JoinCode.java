package grapevine.common.machine;

import grapevine.common.HostPort;
import grapevine.common.security.ClusterKey;
import grapevine.common.security.KeyPurpose;
import grapevine.common.tls.Invitation;
import grapevine.common.tls.ProcessIdentity;
import java.time.Duration;

/**
 * What a new machine needs to join: where the cluster is, and an {@link Invitation}. Unlike the
 * invitation of one process, it is exchanged for the whole cluster key, so that any machine can be
 * lost.
 */
public record JoinCode(HostPort cluster, String invitation) {
  /** Long enough for new DNS records to spread. */
  public static final Duration LIFETIME = Duration.ofDays(1);

  public static JoinCode issue(
      ClusterKey key, HostPort cluster, MachineSettings machine, Duration lifetime, long millis) {
    ProcessIdentity member = ProcessIdentity.replicaManager(machine.replicaManager());
    return new JoinCode(
        cluster, Invitation.code(key, KeyPurpose.MACHINE_INVITATION, member, lifetime, millis));
  }

  /**
   * Ignores the blanks, line breaks and quotes that copying adds.
   *
   * @throws IllegalArgumentException with a message for people
   */
  public static JoinCode parse(String typed) {
    String[] parts = typed.replaceAll("[\\s\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}'\"]", "").split("/", 2);
    try {
      JoinCode code = new JoinCode(HostPort.parse(parts[0]), parts.length == 2 ? parts[1] : "");
      if (code.number() > 0) {
        return code;
      }
    } catch (IllegalArgumentException e) {
      // Reported below, like any other text that is not a code.
    }
    throw new IllegalArgumentException(
        "this is not a complete code: copy the whole command that 'grapevine cluster add-machine' printed");
  }

  /** The number of the invited machine. */
  public int number() {
    return MachineSettings.numberOf(Invitation.parse(invitation).identity().name());
  }

  public boolean isFrom(ClusterKey key) {
    return Invitation.isGenuine(invitation, key, KeyPurpose.MACHINE_INVITATION);
  }

  /** A machine may be started again with the code that it joined with, long after. */
  public boolean isFromAnyRevisionOf(ClusterKey key) {
    return isFrom(key) || key.previous().filter(this::isFromAnyRevisionOf).isPresent();
  }

  public boolean isExpired(long nowMillis) {
    return Invitation.parse(invitation).isOver(nowMillis);
  }

  public boolean isOlderThan(long millis) {
    return Invitation.parse(invitation).madeAtMillis() < millis;
  }

  /** The code as people copy it. It is a secret, so {@link #toString} does not show it. */
  public String text() {
    return cluster + "/" + invitation;
  }

  @Override
  public String toString() {
    return "code for " + cluster;
  }
}
