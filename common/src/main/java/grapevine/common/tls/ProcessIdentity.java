package grapevine.common.tls;

import java.util.Objects;

/** The role and name of a process, as stated in its certificate. */
public record ProcessIdentity(Role role, String name) {
  /** What a process does in the cluster, which decides what the others let it do. */
  public enum Role {
    REPLICA_MANAGER,
    FRONT_END,
    /** A command of somebody who has the cluster key. */
    OPERATOR
  }

  public ProcessIdentity {
    Objects.requireNonNull(role, "role");
    Objects.requireNonNull(name, "name");
  }

  public static ProcessIdentity replicaManager(String name) {
    return new ProcessIdentity(Role.REPLICA_MANAGER, name);
  }

  public static ProcessIdentity frontEnd(String name) {
    return new ProcessIdentity(Role.FRONT_END, name);
  }

  @Override
  public String toString() {
    return switch (role) {
      case REPLICA_MANAGER -> "replica manager " + name;
      case FRONT_END -> "front end " + name;
      case OPERATOR -> "operator";
    };
  }
}
