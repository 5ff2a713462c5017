package grapevine.ordering.contacts;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Bounds;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationType;
import grapevine.ordering.state.IndexEntry;
import grapevine.ordering.state.IndexedFields;
import grapevine.ordering.state.OperationKind;
import java.util.Optional;

/**
 * Saves or removes one of an account's delivery addresses. Of each id, the newest by (lamport, call
 * id) counts.
 *
 * @param address null removes it
 */
public record SetAddress(String person, String id, SavedAddress address, long atMillis)
    implements Operation {
  public static final int OF_PERSON_MAX = 10;

  public static final OperationKind KIND = new OperationKind(72, "address");
  static final OperationType TYPE =
      new OperationType("set-address", SetAddress.class, KIND, SetAddress::index)
          .since(FeatureLevel.SIXTH);

  public SetAddress {
    Bounds.required("person", person, Bounds.ID_CHARS);
    Bounds.required("id", id, Bounds.ID_CHARS);
  }

  private static Optional<IndexEntry> index(IndexedFields fields) {
    return Optional.ofNullable(fields.person())
        .map(person -> new IndexEntry(KIND, ContactKeys.ofPerson(person), null, fields.lamport()));
  }
}
