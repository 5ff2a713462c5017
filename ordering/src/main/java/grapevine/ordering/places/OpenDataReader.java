package grapevine.ordering.places;

import grapevine.ordering.OperationKind;
import grapevine.ordering.OperationTypes;
import grapevine.ordering.places.OpenDataFetchUpdate.AreaLoaded;
import grapevine.ordering.places.OpenDataFetchUpdate.AreaRequested;
import grapevine.ordering.places.OpenDataFetchUpdate.PostcodeResolved;
import grapevine.ordering.places.OpenDataFetchUpdate.ProviderRateLimited;
import grapevine.ordering.places.OpenDataFetchUpdate.RatingsLoaded;
import grapevine.ordering.places.OpenDataFetchUpdate.RestaurantFound;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.LastWriteRegisters;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Reads the stored answers of open data providers from one committed state. */
public record OpenDataReader(CommittedState committed) {
  /** The most postcodes of one area that are read, to make suggestions. */
  private static final int LISTED = 500;

  private static final int PAGE_ROWS = 1_000;

  Optional<AreaLoaded> area(Tile tile) throws CommittedState.Outdated {
    return newest(AreaLoaded.class, tile.text(), area -> area.tile().equals(tile));
  }

  /** All that the map has ever had in a loaded area, also those that have left it since. */
  public SortedSet<String> restaurantIds() throws CommittedState.Outdated {
    Set<String> tiles = new HashSet<>();
    SortedSet<String> ids = new TreeSet<>();
    for (ListCursor after = ListCursor.START; ; ) {
      List<OperationRow> requests =
          committed.newest(
              RowIndex.AUDIENCE, OpenDataKeys.WANTS, AreaRequested.KIND, after, PAGE_ROWS);
      for (OperationRow request : requests) {
        Optional<String> tile = request.as(AreaRequested.class).map(AreaRequested::key);
        if (tile.isPresent() && tiles.add(tile.get())) {
          for (OperationRow row :
              committed.ofSubject(AreaLoaded.KIND.register(tile.get()), AreaLoaded.KIND)) {
            row.as(AreaLoaded.class).ifPresent(area -> ids.addAll(area.restaurantIds()));
          }
        }
      }
      if (requests.size() < PAGE_ROWS) {
        return ids;
      }
      after = ListCursor.at(requests.get(PAGE_ROWS - 1));
    }
  }

  /** The last time when the agency was asked about a tile without the map. */
  Optional<RatingsLoaded> ratings(Tile tile) throws CommittedState.Outdated {
    return newest(RatingsLoaded.class, tile.text(), ratings -> ratings.tile().equals(tile));
  }

  /** Whether the ratings were fetched recently, alone or together with the map. */
  boolean areRatingsFresh(Tile tile, long atMillis) throws CommittedState.Outdated {
    Optional<RatingsLoaded> alone = ratings(tile);
    return alone.filter(it -> areFresh(it.fetchedAtMillis(), atMillis)).isPresent()
        || area(tile)
            .filter(area -> area.sources().contains(Attribution.FSA.source()))
            .filter(area -> areFresh(area.fetchedAtMillis(), atMillis))
            .isPresent();
  }

  private static boolean areFresh(long fetchedAtMillis, long atMillis) {
    return CacheLifetime.RATINGS.isFresh(fetchedAtMillis, atMillis);
  }

  public Optional<RestaurantFound> restaurant(String id) throws CommittedState.Outdated {
    return newest(RestaurantFound.class, id, found -> found.restaurantId().equals(id));
  }

  public Optional<PostcodeResolved> postcode(Postcode postcode) throws CommittedState.Outdated {
    return newest(
        PostcodeResolved.class, postcode.text(), resolved -> resolved.postcode().equals(postcode));
  }

  Optional<ProviderRateLimited> silenced(String provider) throws CommittedState.Outdated {
    return newest(
        ProviderRateLimited.class, provider, silenced -> silenced.provider().equals(provider));
  }

  /** The postcodes of an area, such as DH, that were resolved last. */
  List<PostcodeResolved> postcodes(String area) throws CommittedState.Outdated {
    List<PostcodeResolved> resolved = new ArrayList<>();
    for (OperationRow row :
        committed.newest(
            RowIndex.AUDIENCE,
            OpenDataKeys.postcodesOf(area),
            OpenDataFetchUpdate.PostcodeResolved.KIND,
            ListCursor.START,
            LISTED)) {
      row.as(PostcodeResolved.class).ifPresent(resolved::add);
    }
    return resolved;
  }

  private <T extends OpenDataFetchUpdate> Optional<T> newest(
      Class<T> type, String key, Predicate<T> isAsked) throws CommittedState.Outdated {
    OperationKind kind = OperationTypes.of(type).kind();
    return new LastWriteRegisters(committed).newest(type, kind.register(key), kind, isAsked);
  }
}
