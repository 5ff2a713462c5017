package grapevine.ordering.contacts;

import grapevine.ordering.OperationType;
import java.util.List;

/** The operations about contacts. */
public final class ContactOperations {
  public static final List<OperationType> TYPES =
      List.of(SetEmail.TYPE, SetSubscription.TYPE, DropSubscription.TYPE, SetAddress.TYPE);

  private ContactOperations() {}
}
