package grapevine.ordering.accounts;

/** Whether a courier may take the deliveries that are offered to all. */
public enum CourierApproval {
  APPROVED,

  /** Nobody has decided. The courier works only while the cluster is open to couriers. */
  WAITING,

  WITHDRAWN
}
