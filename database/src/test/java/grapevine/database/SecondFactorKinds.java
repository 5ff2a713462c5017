package grapevine.database;

import grapevine.common.Hash128;
import grapevine.common.security.SecretBox;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.SetSecondFactorRule;
import grapevine.ordering.secondfactor.AccountNotice;
import grapevine.ordering.secondfactor.CountWrongCode;
import grapevine.ordering.secondfactor.EnrolSecondFactor;
import grapevine.ordering.secondfactor.RemoveSecondFactor;
import grapevine.ordering.secondfactor.ReplaceRecoveryCodes;
import grapevine.ordering.secondfactor.SecondFactorQuery;
import grapevine.ordering.secondfactor.UseCode;
import grapevine.ordering.secondfactor.WarnOfAddressChange;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** How to make the operations of second factors, and the queries that show them. */
@NullMarked
final class SecondFactorKinds {
  private static final List<Hash128> RECOVERY_CODES = List.of(new Hash128(7, 1), new Hash128(7, 2));

  /** These updates are found only by their call ids. */
  static final List<Hash128> CODE_CALLS =
      RECOVERY_CODES.stream().map(UseCode::idOfRecoveryCode).toList();

  private SecondFactorKinds() {}

  static void addTo(Map<Class<? extends Operation>, OperationKinds.Generator> all) {
    all.put(EnrolSecondFactor.class, (some, call) -> enrol(some, call));
    all.put(
        ReplaceRecoveryCodes.class,
        (some, call) ->
            new ReplaceRecoveryCodes(
                account(some),
                List.of(some.pick(RECOVERY_CODES)),
                some.below(2),
                notice(some, call)));
    all.put(
        RemoveSecondFactor.class,
        (some, call) ->
            new RemoveSecondFactor(account(some), some.chance(0.5), notice(some, call)));
    all.put(
        WarnOfAddressChange.class,
        (some, call) -> new WarnOfAddressChange(account(some), notice(some, call)));
    all.put(
        SetSecondFactorRule.class,
        (some, call) -> new SetSecondFactorRule(some.pick(Universe.RESTAURANTS), some.chance(0.7)));
    all.put(
        UseCode.class, (some, call) -> new UseCode(new Hash128(0, some.below(2)), some.millis()));
    all.put(CountWrongCode.class, (some, call) -> new CountWrongCode(some.millis()));
  }

  static List<Query<?>> queries() {
    List<Query<?>> all = new ArrayList<>();
    Universe.ACCOUNTS.forEach(id -> all.add(new SecondFactorQuery.GetSecondFactor(id)));
    Universe.RESTAURANTS.forEach(id -> all.add(new SecondFactorQuery.GetSecondFactorRule(id)));
    all.add(new SecondFactorQuery.GetCodeRecords(CODE_CALLS));
    return all;
  }

  static Operation enrol(Universe some, CallId call) {
    SecretBox.Sealed secret = new SecretBox.Sealed("cluster", "secret" + some.below(2));
    SecondFactor factor = new SecondFactor(secret, RECOVERY_CODES, some.millis());
    return new EnrolSecondFactor(account(some), factor, 0, notice(some, call));
  }

  private static AccountNotice notice(Universe some, CallId call) {
    return new AccountNotice(Hash128.of(call), some.millis(), null);
  }

  private static String account(Universe some) {
    return some.pick(Universe.ACCOUNTS);
  }
}
