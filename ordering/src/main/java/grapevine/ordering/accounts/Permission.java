package grapevine.ordering.accounts;

import grapevine.ordering.Answer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The actions that each staff role may perform at a restaurant. The owner and operators may perform
 * every action. {@code OrderPermissions} derives the permissions for a single order from these
 * staff permissions.
 */
public enum Permission {
  /** See, take and move orders; say what has run out; pause; read the menu and the settings. */
  COOK(
      "Only a restaurant's owner, managers and cooks can do this.",
      StaffRole.MANAGER,
      StaffRole.COOK),

  /**
   * Change the menu, prices, hours and terms; see the takings; refund; speak for the restaurant.
   */
  MANAGE("Only a restaurant's owner and managers can do this.", StaffRole.MANAGER),

  /** What only the owner does: invite and remove staff, and register webhooks. */
  OWN("Only a restaurant's owner can do this.");

  public static final String SECOND_FACTOR_RULE =
      "This restaurant's managers need a second factor. Set one up for your account, and try again.";

  private final String rule;

  // Set.of cannot be changed.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Set<StaffRole> jobs;

  Permission(String rule, StaffRole... jobs) {
    this.rule = rule;
    this.jobs = Set.of(jobs);
  }

  /**
   * @param job null for somebody who has none there
   */
  boolean comesWith(StaffRole job) {
    return job != null && jobs.contains(job);
  }

  /** All that come with this job. */
  public static List<Permission> of(StaffRole job) {
    return Arrays.stream(values()).filter(permission -> permission.comesWith(job)).toList();
  }

  /** For those who lack this permission. */
  public String rule() {
    return rule;
  }

  /** Tells a manager who only lacks a second factor what to do. */
  public Answer refusalFor(Viewer viewer, String restaurantId) {
    return viewer.lacksSecondFactorFor(this, restaurantId)
        ? new Answer.Invalid("SECOND_FACTOR_REQUIRED", "", SECOND_FACTOR_RULE)
        : refusal();
  }

  public Answer refusal() {
    return new Answer.Invalid("NOT_ALLOWED", "", rule);
  }
}
