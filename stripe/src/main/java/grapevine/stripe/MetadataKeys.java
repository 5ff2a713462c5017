package grapevine.stripe;

/** The names under which Stripe keeps our ids. Several clusters may share one account. */
final class MetadataKeys {
  static final String CLUSTER = "grapevine_cluster";
  static final String ORDER = "grapevine_order";
  static final String REFUND = "grapevine_refund";

  private MetadataKeys() {}
}
