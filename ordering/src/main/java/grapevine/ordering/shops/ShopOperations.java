package grapevine.ordering.shops;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.IndexEntry;
import grapevine.ordering.IndexedFields;
import grapevine.ordering.OperationKind;
import java.util.List;
import java.util.Optional;

/**
 * The operations of shops, and their keys. The subject is the register. All rows have one audience,
 * by which {@link UsedPhotos} finds them. Disks depend on it: it must never change.
 */
public final class ShopOperations {
  public static final OperationKind KIND = new OperationKind(81, "shop");

  static final long ALL = IndexKeys.of("shops");

  public static final List<OperationType> TYPES =
      List.of(
          new OperationType("set-look", SetShopBranding.class)
              .keyedBy(KIND, IndexedFields::restaurantId, KIND::register, id -> ALL)
              .since(FeatureLevel.SIXTH),
          new OperationType(
                  "set-dish-photo",
                  SetDishPhoto.class,
                  KIND,
                  fields ->
                      Optional.ofNullable(fields.restaurantId())
                          .filter(id -> fields.itemId() != null)
                          .map(id -> photoOf(id, fields.itemId()))
                          .map(register -> new IndexEntry(KIND, register, ALL, fields.lamport())))
              .since(FeatureLevel.SIXTH),
          new OperationType("set-shop-address", SetShopSlug.class).since(FeatureLevel.SIXTH));

  private ShopOperations() {}

  static long photoOf(String restaurantId, String itemId) {
    return IndexKeys.of("dish-photo/" + restaurantId + "/" + itemId);
  }
}
