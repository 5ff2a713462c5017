package grapevine.api;

import java.util.Arrays;

/** The status of an order. Later releases can add statuses. */
public enum OrderStatus {
  /** The restaurant has not answered yet. */
  PLACED,
  /** The restaurant will cook it. */
  ACCEPTED,
  /** The restaurant has not answered in time. */
  EXPIRED,
  /** The restaurant will not cook it. */
  REJECTED,
  /** The customer, the restaurant or an operator has cancelled it. */
  CANCELLED,
  /** The kitchen is cooking it. */
  PREPARING,
  /** It waits for the customer or the courier. */
  READY,
  /** The courier has it. */
  OUT_FOR_DELIVERY,
  /** The courier could not hand it over. */
  DELIVERY_FAILED,
  /** The customer has it. */
  COMPLETED,
  /** A status that this release does not know. {@link Order#json} has its name. */
  UNKNOWN,
  // Last, because programs may have stored the ordinals of the others.
  /** It is to be paid online first. Only its customer sees it. */
  AWAITING_PAYMENT;

  static OrderStatus of(String name) {
    return Arrays.stream(values())
        .filter(status -> status.name().equals(name))
        .findFirst()
        .orElse(UNKNOWN);
  }
}
