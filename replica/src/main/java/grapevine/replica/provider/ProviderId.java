package grapevine.replica.provider;

import grapevine.ordering.places.Attribution;

/** The external APIs, and the attribution that must be shown beside their data. */
public enum ProviderId {
  POSTCODES_IO(Attribution.POSTCODES_IO),
  OVERPASS(Attribution.OSM),
  FSA(Attribution.FSA),
  PHOTON(Attribution.OSM);

  private final Attribution attribution;

  ProviderId(Attribution attribution) {
    this.attribution = attribution;
  }

  public Attribution attribution() {
    return attribution;
  }
}
