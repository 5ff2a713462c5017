package grapevine.database;

/**
 * The damage may hide records that only this replica manager had. So no peer's snapshot is certain
 * to replace the database. Nothing was changed.
 */
public final class BeyondRepairException extends RuntimeException {
  private static final long serialVersionUID = 1;

  BeyondRepairException(String what) {
    super(
        "the database is damaged and cannot be repaired from a peer: "
            + what
            + "; keep the data directory for inspection and let the other members continue " + "without this one");
  }
}
