package grapevine.replica.provider;

import grapevine.ordering.places.Tile;

/**
 * Hygiene ratings. Each request blocks for up to eight seconds. An area needs several requests, a
 * second apart. So use this only in the background.
 */
public interface HygieneProvider {
  ProviderResult<HygieneArea> near(Tile tile);

  /** Finds an inspection by the id in the map's tag {@code fhrs:id}. */
  ProviderResult<Inspection> inspection(long fhrsId);
}
