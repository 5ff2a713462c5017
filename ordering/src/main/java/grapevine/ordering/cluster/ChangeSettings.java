package grapevine.ordering.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import grapevine.common.region.Region;
import grapevine.ordering.Bounds;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.ForcedState;
import grapevine.ordering.grants.AccessRecorder;
import grapevine.ordering.grants.Removal;
import grapevine.protocol.Update;

/**
 * Forced update: changes some of the {@link Settings}. A setting that is null in the update keeps
 * its value.
 *
 * @param publicUrl empty to have none
 * @param mailFrom empty to switch mail off
 * @param retentionMonths 0 to keep personal data until somebody asks
 * @param region can be chosen only once: see {@link SettingsFact}
 * @param maps replaces both services
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ChangeSettings(
    Settings.Business business,
    ServiceFee serviceFee,
    Boolean openToCouriers,
    Boolean postcodeLookups,
    Boolean onlinePayments,
    String publicUrl,
    String mailFrom,
    Integer retentionMonths,
    Region region,
    MapServices maps)
    implements ClusterOperation {

  public ChangeSettings {
    if (retentionMonths != null) {
      Bounds.number("retentionMonths", retentionMonths, 0, Settings.RETENTION_MONTHS_MAX);
    }
  }

  /** Leaves the region as it is. */
  public ChangeSettings(
      Settings.Business business,
      ServiceFee serviceFee,
      Boolean openToCouriers,
      Boolean postcodeLookups,
      Boolean onlinePayments,
      String publicUrl,
      String mailFrom,
      Integer retentionMonths) {
    this(
        business,
        serviceFee,
        openToCouriers,
        postcodeLookups,
        onlinePayments,
        publicUrl,
        mailFrom,
        retentionMonths,
        null,
        null);
  }

  /** Leaves online payments, the public address, mail and retention as they are. */
  public ChangeSettings(
      Settings.Business business,
      ServiceFee serviceFee,
      Boolean openToCouriers,
      Boolean postcodeLookups) {
    this(business, serviceFee, openToCouriers, postcodeLookups, null, null, null, null);
  }

  public static ChangeSettings ofRetention(Integer months) {
    return new ChangeSettings(null, null, null, null, null, null, null, months);
  }

  public static ChangeSettings ofRegion(Region region) {
    return new ChangeSettings(null, null, null, null, null, null, null, null, region, null);
  }

  /** For a replica manager that was started with a region. */
  public Update toUpdate() {
    return toUpdate("grapevine/settings/1");
  }

  @Override
  public ForcedResult decide(ForcedState state) {
    SettingsFact before = SettingsFact.in(state);
    if (region != null && !before.admits(region)) {
      return new ForcedResult.RegionFixed(before.region());
    }
    ChangeSettings old = before.chosen();
    ChangeSettings all =
        new ChangeSettings(
            business == null ? old.business : business,
            serviceFee == null ? old.serviceFee : serviceFee,
            openToCouriers == null ? old.openToCouriers : openToCouriers,
            postcodeLookups == null ? old.postcodeLookups : postcodeLookups,
            onlinePayments == null ? old.onlinePayments : onlinePayments,
            publicUrl == null ? old.publicUrl : publicUrl,
            mailFrom == null ? old.mailFrom : mailFrom,
            retentionMonths == null ? old.retentionMonths : retentionMonths,
            region != null && before.isRegionOpen() ? region : old.region,
            maps == null ? old.maps : maps);
    SettingsFact after =
        new SettingsFact(all, before.beganEmpty(), before.hasOperator(), before.needsRegion());
    // A fee's amounts are in the currency that the cluster has now.
    boolean fixesRegion = region != null || (serviceFee != null && serviceFee.maxPence() > 0);
    state.keep(SettingsFact.KEY, fixesRegion ? after.withFixedRegion() : after);
    listRemovals(old, new AccessRecorder(state));
    return ForcedResult.DONE;
  }

  /** A restore must not send links or customers' addresses to where they no longer go. */
  private void listRemovals(ChangeSettings old, AccessRecorder access) {
    if (replaces(publicUrl, old.publicUrl)) {
      access.recordRemoval(Removal.ofCluster(Removal.Kind.PUBLIC_URL));
    }
    if (maps != null
        && old.maps != null
        && (replaces(maps.tileUrl(), old.maps.tileUrl())
            || replaces(maps.geocoderUrl(), old.maps.geocoderUrl()))) {
      access.recordRemoval(Removal.ofCluster(Removal.Kind.MAP_SERVICES));
    }
    if (Boolean.FALSE.equals(openToCouriers) && Boolean.TRUE.equals(old.openToCouriers)) {
      access.recordRemoval(Removal.ofCluster(Removal.Kind.OPEN_DELIVERIES));
    }
  }

  private static boolean replaces(String url, String oldUrl) {
    return url != null && oldUrl != null && !oldUrl.isEmpty() && !url.equals(oldUrl);
  }
}
