package grapevine.ordering.cluster;

import grapevine.ordering.ForcedState;
import java.util.Optional;

/**
 * The stored form of the {@link Settings} that operators have chosen.
 *
 * @param beganEmpty whether the cluster was started with settings, and not upgraded to them
 * @param hasOperator whether an operator's account was created since there are settings
 */
public record SettingsFact(ChangeSettings chosen, boolean beganEmpty, boolean hasOperator) {
  public static final String KEY = "settings";
  public static final SettingsFact NONE =
      new SettingsFact(new ChangeSettings(null, null, null, null), false, false);

  public static SettingsFact in(ForcedState state) {
    return state.find(KEY, SettingsFact.class).orElse(NONE);
  }

  public SettingsFact withOperator() {
    return new SettingsFact(chosen, beganEmpty, true);
  }

  /** No flag of a process has a part in it, because all members must agree on what they erase. */
  public Optional<Integer> retentionMonths() {
    return Optional.ofNullable(chosen.retentionMonths()).filter(months -> months > 0);
  }
}
