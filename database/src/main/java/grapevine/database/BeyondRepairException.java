package grapevine.database;

/**
 * Thrown when the damaged part of the database may contain records that only this replica manager
 * had. Replacing the database with a peer's snapshot could lose those records, so the database is
 * left unchanged.
 */
public final class BeyondRepairException extends RuntimeException {
  private static final long serialVersionUID = 1;

  BeyondRepairException(String what) {
    super(
        "the database is damaged and cannot be repaired from a peer: "
            + what
            + "; keep the data directory for inspection and let the other members continue "
            + "without this one");
  }
}
