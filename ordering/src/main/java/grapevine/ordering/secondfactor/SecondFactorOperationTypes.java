package grapevine.ordering.secondfactor;

import grapevine.common.release.FeatureLevel;
import grapevine.ordering.OperationType;
import grapevine.ordering.accounts.SetSecondFactorRule;
import java.util.List;
import java.util.stream.Stream;

/** Lists the operation types of second factors. */
public final class SecondFactorOperationTypes {
  public static final List<OperationType> TYPES =
      Stream.of(
              new OperationType("enrol-second-factor", EnrolSecondFactor.class),
              new OperationType("replace-recovery-codes", ReplaceRecoveryCodes.class),
              new OperationType("remove-second-factor", RemoveSecondFactor.class),
              new OperationType("set-second-factor-rule", SetSecondFactorRule.class),
              new OperationType("warn-of-address-change", WarnOfAddressChange.class),
              new OperationType("use-code", UseCode.class),
              new OperationType("count-wrong-code", CountWrongCode.class))
          .map(type -> type.since(FeatureLevel.SECOND_FACTOR))
          .toList();

  private SecondFactorOperationTypes() {}
}
