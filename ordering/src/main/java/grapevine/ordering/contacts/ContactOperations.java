package grapevine.ordering.contacts;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import java.util.List;

/** The operations about contacts. */
public final class ContactOperations {
  public static final List<OperationType> TYPES =
      List.of(
          SetEmail.TYPE,
          SetSubscription.TYPE,
          new OperationType("drop-subscription", DropSubscription.class).since(FeatureLevel.SIXTH),
          SetAddress.TYPE);

  private ContactOperations() {}
}
