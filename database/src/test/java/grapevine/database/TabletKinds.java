package grapevine.database;

import grapevine.ordering.Operation;
import grapevine.ordering.access.GrantAccess;
import grapevine.ordering.access.Grantor;
import grapevine.ordering.access.KeepAccess;
import grapevine.ordering.access.RecordOldOperators;
import grapevine.ordering.access.RepeatRemovals;
import grapevine.ordering.accounts.LogOutEverywhere;
import grapevine.ordering.grants.AccessEntry;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.mail.AnswerAddressQuestion;
import grapevine.ordering.marketplace.MarketplaceTerms;
import grapevine.ordering.marketplace.MarketplaceTerms.Party;
import grapevine.ordering.marketplace.SetMarketplaceTerms;
import grapevine.ordering.marketplace.TermsSchedule;
import grapevine.ordering.tablets.CheckPin;
import grapevine.ordering.tablets.PairTablet;
import grapevine.ordering.tablets.RecordLogPosition;
import grapevine.ordering.tablets.RemoveTablet;
import grapevine.ordering.tablets.SetPin;
import grapevine.ordering.takings.ListEarlySale;
import grapevine.ordering.takings.RecordDiscrepancy;
import grapevine.ordering.takings.RecordLateCash;
import grapevine.ordering.takings.RecordLateSale;
import grapevine.ordering.takings.SettleDiscrepancy;
import grapevine.ordering.takings.TillLog;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** How to make the operations of tablets, PINs, access and discrepancies. */
@NullMarked
final class TabletKinds {
  private static final List<String> TABLETS = List.of("tablet-0", "tablet-1");

  private TabletKinds() {}

  static void addTo(Map<Class<? extends Operation>, OperationKinds.Generator> all) {
    all.put(
        PairTablet.class,
        (some, call) ->
            new PairTablet(
                some.pick(TABLETS), restaurant(some), "Till " + some.below(2), some.millis()));
    all.put(
        GrantAccess.class,
        (some, call) -> {
          PairTablet pair =
              new PairTablet(some.pick(TABLETS), restaurant(some), "Till 2", some.millis());
          return new GrantAccess(pair.granted().orElseThrow(), grantor(some), some.millis(), pair);
        });
    all.put(
        KeepAccess.class,
        (some, call) ->
            new KeepAccess(
                List.of(new AccessEntry(AccessKind.TABLET, some.pick(TABLETS), restaurant(some))),
                grantor(some)));
    all.put(
        RecordOldOperators.class,
        (some, call) ->
            new RecordOldOperators(List.of(some.pick(Universe.ACCOUNTS)), some.below(2) == 0));
    all.put(
        LogOutEverywhere.class,
        (some, call) -> new LogOutEverywhere(some.pick(Universe.ACCOUNTS), "s-1", null));
    all.put(
        AnswerAddressQuestion.class,
        (some, call) ->
            new AnswerAddressQuestion(
                some.pick(Universe.ACCOUNTS), "s-1", null, some.below(2) == 0));
    all.put(
        RemoveTablet.class, (some, call) -> new RemoveTablet(some.pick(TABLETS), restaurant(some)));
    all.put(
        RepeatRemovals.class,
        (some, call) ->
            new RepeatRemovals(
                List.of(
                    Removal.of(Removal.Kind.TABLET, some.pick(TABLETS), restaurant(some), null)),
                null,
                null,
                null));
    all.put(
        RecordLogPosition.class,
        (some, call) ->
            new RecordLogPosition(some.pick(TABLETS), some.below(9), some.millis(), some.millis()));
    all.put(
        SetPin.class,
        (some, call) ->
            new SetPin(
                some.pick(Universe.ACCOUNTS),
                "h" + some.below(2),
                some.below(9),
                some.chance(0.5)));
    all.put(
        CheckPin.class,
        (some, call) -> new CheckPin(some.pick(Universe.ACCOUNTS), "h" + some.below(2)));
    all.put(
        RecordDiscrepancy.class,
        (some, call) ->
            new RecordDiscrepancy(
                restaurant(some),
                TillLog.Kind.OTHER_PRICE,
                some.order(),
                some.below(90),
                some.pick(Universe.ACCOUNTS),
                null,
                some.millis(),
                null,
                some.millis()));
    all.put(
        SettleDiscrepancy.class,
        (some, call) ->
            new SettleDiscrepancy(
                restaurant(some), null, null, some.pick(Universe.ACCOUNTS), some.millis()));
    all.put(
        ListEarlySale.class,
        (some, call) -> new ListEarlySale(restaurant(some), some.order(), some.millis()));
    all.put(
        RecordLateSale.class,
        (some, call) -> new RecordLateSale(restaurant(some), some.order(), some.millis()));
    all.put(
        SetMarketplaceTerms.class,
        (some, call) ->
            new SetMarketplaceTerms(
                some.chance(0.5) ? null : restaurant(some),
                new TermsSchedule.Period(
                    "2020-01-0" + (1 + some.below(3)),
                    new MarketplaceTerms(
                        some.below(2_000), 20, Party.OPERATOR, Party.COURIER, Party.OPERATOR)),
                some.chance(0.5) ? true : null));
    all.put(
        RecordLateCash.class,
        (some, call) ->
            new RecordLateCash(restaurant(some), some.below(90), some.millis(), some.millis()));
  }

  private static @Nullable Grantor grantor(Universe some) {
    return some.chance(0.5) ? null : new Grantor(some.pick(Universe.ACCOUNTS), "s-1", null);
  }

  private static String restaurant(Universe some) {
    return some.pick(Universe.RESTAURANTS);
  }
}
