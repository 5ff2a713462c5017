package grapevine.protocol;

/**
 * Whether a replica manager wants calls. Front ends prefer ACTIVE replica managers to OVERLOADED
 * ones, and never ask one that is OFFLINE. The constants are declared in this order of preference.
 */
public enum ReplicaStatus {
  ACTIVE,
  OVERLOADED,
  OFFLINE
}
