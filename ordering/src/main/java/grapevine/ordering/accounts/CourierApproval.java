package grapevine.ordering.accounts;

/** Whether a courier is approved to take deliveries that are offered to all couriers. */
public enum CourierApproval {
  APPROVED,

  /** Nobody has decided. The courier works only while the cluster is open to couriers. */
  WAITING,

  WITHDRAWN
}
