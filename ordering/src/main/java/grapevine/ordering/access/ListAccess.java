package grapevine.ordering.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.Ending;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists who and what has access to some restaurants. Front ends check who may see each entry.
 *
 * @param withSite also lists the operators, and the invitations and webhooks of the whole site.
 *     Without any restaurant, it also lists the owners that operators have set
 */
public record ListAccess(List<String> restaurantIds, boolean withSite, long atMillis)
    implements Query<ListAccess.FoundAccess> {
  public ListAccess {
    restaurantIds =
        Bounds.list("restaurantIds", restaurantIds, Bounds.OWNED_RESTAURANTS + Bounds.JOBS);
  }

  /**
   * @param hasAllOperators true once no operator of old data can be missing; else null
   */
  public record FoundAccess(
      List<Item> items,
      @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
          @Nullable Boolean hasAllOperators)
      implements Answer {}

  /**
   * An entry that works now.
   *
   * @param name of the person or the tablet; a webhook's address; null for an invitation
   * @param job of a member of the staff, or of an invitation for one
   * @param grantedBy a name; null for the cluster's credential, and if it is not known
   * @param grantedAtMillis null if it is not known
   * @param keptBy the name of whoever last chose to keep it
   * @param responsibleId the account whose endings affect it
   * @param reasonsToCheck empty unless the owner is asked about it
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Item(
      AccessEntry entry,
      @Nullable String name,
      @Nullable StaffRole job,
      @Nullable String grantedBy,
      @Nullable Long grantedAtMillis,
      @Nullable String keptBy,
      @Nullable String responsibleId,
      List<Ending> reasonsToCheck) {}
}
