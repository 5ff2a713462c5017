package grapevine.stripe;

/**
 * The metadata keys under which Grapevine's ids are stored on Stripe objects. Several clusters may
 * share one Stripe account.
 */
final class MetadataKeys {
  static final String CLUSTER = "grapevine_cluster";
  static final String ORDER = "grapevine_order";
  static final String REFUND = "grapevine_refund";

  private MetadataKeys() {}
}
