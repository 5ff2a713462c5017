package grapevine.ordering.takings;

import grapevine.ordering.Answer;
import grapevine.ordering.BusinessDay;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Permission;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.CursorCodec;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Answers the queries about a restaurant's takings and ledger entries, day by day. */
public record TakingsReader(
    CommittedState committed,
    OrderReader orders,
    FactReader facts,
    TakingsCache memory,
    ReportProgress progress) {
  private static final Comparator<CursorCodec.LedgerPosition> OLDEST_FIRST =
      Comparator.comparingLong(CursorCodec.LedgerPosition::atMillis)
          .thenComparing(CursorCodec.LedgerPosition::entryId);

  /** A month's debts meet the hand-ins of that month and of the next two. */
  private static final int HAND_IN_DAYS_MAX = 3 * GetTakings.DAYS_MAX;

  /** Reads each report in one step. */
  public TakingsReader(
      CommittedState committed, OrderReader orders, FactReader facts, TakingsCache memory) {
    this(committed, orders, facts, memory, ReportProgress.inOneStep());
  }

  public Answer answer(LedgerQuery.ReadReportStep step) throws CommittedState.Outdated {
    try {
      return new TakingsReader(committed, orders, facts, memory, memory.progress(step.ordersMax()))
          .answer(step.report());
    } catch (ReportProgress.Unfinished e) {
      return new LedgerQuery.UnfinishedReport();
    }
  }

  /**
   * @param report a query that {@link LedgerQuery#isReport}
   */
  public Answer answer(Query<?> report) throws CommittedState.Outdated {
    if (report instanceof LedgerQuery.ListLedgerEntries list) {
      return answer(list);
    }
    if (report instanceof LedgerQuery.GetCashOwed get) {
      return answer(get);
    }
    if (report instanceof LedgerQuery.ListOrderShares list) {
      return answer(list);
    }
    if (report instanceof LedgerQuery.PrepareCashUp prepare) {
      return answer(prepare);
    }
    return answer((GetTakings) report);
  }

  public Answer answer(GetTakings get) throws CommittedState.Outdated {
    if (!facts.permits(get.viewer(), Permission.MANAGE, get.restaurantId())) {
      return Permission.MANAGE.refusalFor(get.viewer(), get.restaurantId());
    }
    looks(get.restaurantId(), get.atMillis());
    Takings.Sum sum = new Takings.Sum();
    LateAdjustments late = adjustments(get.restaurantId(), get.atMillis());
    BusinessDay first = day(get.from());
    for (int i = get.days() - 1; i >= 0; i--) {
      BusinessDay day = first.plus(i);
      Takings own = ofDay(get.restaurantId(), day, get.atMillis());
      LedgerReport.Sum ledger = new LedgerReport.Sum().add(own.ledger());
      late.entries(day, own.ledger().totals()).forEach(entry -> ledger.add(entry, day.zone()));
      ledger.addLateCash(late.lateCashPence(day));
      sum.add(
          own.with(
              own.dishes(),
              own.money(),
              ledger.asDay(day, late.cashUp(day)).report(),
              own.marketplace()));
    }
    return new GetTakings.FoundTakings(withNames(sum.takings()));
  }

  public Answer answer(LedgerQuery.ListLedgerEntries list) throws CommittedState.Outdated {
    if (!facts.permits(list.viewer(), Permission.MANAGE, list.restaurantId())) {
      return Permission.MANAGE.refusalFor(list.viewer(), list.restaurantId());
    }
    BusinessDay first = day(list.from());
    long endMillis = first.plus(list.days()).startMillis();
    CursorCodec.LedgerPosition after = startOf(first);
    if (list.cursor() != null) {
      after =
          Collections.max(List.of(after, CursorCodec.decodeLedger(list.cursor())), OLDEST_FIRST);
    }
    LateAdjustments late = adjustments(list.restaurantId(), list.atMillis());
    List<LedgerEntry> page = new ArrayList<>();
    BusinessDay day = BusinessDay.at(after.atMillis(), first.zone());
    for (int read = 0; day.startMillis() < endMillis; read++, day = day.plus(1)) {
      if (read == GetTakings.DAYS_MAX) {
        return found(page, startOf(day));
      }
      for (LedgerEntry entry : entries(list.restaurantId(), day, late)) {
        if (OLDEST_FIRST.compare(positionOf(entry), after) > 0) {
          if (page.size() == list.limit()) {
            return found(page, after);
          }
          page.add(entry.authors() == null ? entry : entry.with(entry.authors().named(facts)));
          after = positionOf(entry);
        }
      }
    }
    return new LedgerQuery.FoundLedgerEntries(new LedgerQuery.Page(page, null));
  }

  public Answer answer(LedgerQuery.PrepareCashUp prepare) throws CommittedState.Outdated {
    if (!facts.permits(prepare.viewer(), Permission.MANAGE, prepare.restaurantId())) {
      return Permission.MANAGE.refusalFor(prepare.viewer(), prepare.restaurantId());
    }
    BusinessDay day = day(prepare.day());
    String movesKey = MoveTillCash.Count.key(prepare.restaurantId(), prepare.day());
    return new LedgerQuery.PreparedCashUp(
        ofDay(prepare.restaurantId(), day, prepare.atMillis()).ledger().totals(),
        adjustments(prepare.restaurantId(), prepare.atMillis()).arriving(day),
        committed.fact(movesKey, MoveTillCash.Count.class).orElse(MoveTillCash.Count.NONE).moves());
  }

  public Answer answer(LedgerQuery.GetCashOwed get) throws CommittedState.Outdated {
    boolean seesAll = facts.permits(get.viewer(), Permission.MANAGE, get.restaurantId());
    if (!seesAll && !get.viewer().is(Role.COURIER)) {
      return Permission.MANAGE.refusalFor(get.viewer(), get.restaurantId());
    }
    List<LedgerQuery.CashOwed> shown = new ArrayList<>();
    for (LedgerQuery.CashOwed debt : openDebts(get)) {
      if (seesAll || debt.driverId().equals(get.viewer().accountId())) {
        shown.add(debt.called(nameOf(debt.driverId())));
      }
    }
    return new LedgerQuery.FoundCashOwed(shown);
  }

  /**
   * The reminder reads only the 31 days that it shows. A statement also reads the 30 days before
   * its own, whose debts its hand-ins may be for, and reads on while it has a debt to pay off.
   */
  private List<LedgerQuery.CashOwed> openDebts(LedgerQuery.GetCashOwed get)
      throws CommittedState.Outdated {
    BusinessDay today = BusinessDay.at(get.atMillis(), facts.region().zone());
    BusinessDay first = get.from() == null ? DriverDebts.firstInReminder(today) : day(get.from());
    LocalDate last = first.date().plusDays(GetTakings.DAYS_MAX - 1);
    LocalDate lastRead =
        Collections.min(List.of(today.date(), first.date().plusDays(HAND_IN_DAYS_MAX - 1)));
    DriverDebts debts = new DriverDebts(first.date(), last);
    for (BusinessDay day = get.from() == null ? first : DriverDebts.firstInReminder(first);
        !day.date().isAfter(lastRead) && !(day.date().isAfter(last) && debts.open().isEmpty());
        day = day.plus(1)) {
      debts.add(day, ofDay(get.restaurantId(), day, get.atMillis()));
    }
    return debts.open();
  }

  public Answer answer(LedgerQuery.ListOrderShares list) throws CommittedState.Outdated {
    return new LedgerQuery.FoundOrderShares(reader(list.restaurantId(), day(list.day())).shares());
  }

  private DayReader reader(String restaurantId, BusinessDay day) {
    return new DayReader(committed, orders, restaurantId, day, progress);
  }

  private BusinessDay day(String date) throws CommittedState.Outdated {
    return new BusinessDay(LocalDate.parse(date), facts.region().zone());
  }

  private LateAdjustments adjustments(String restaurantId, long nowMillis) {
    return new LateAdjustments(
        orders, restaurantId, day -> ofDay(restaurantId, day, nowMillis).ledger().totals());
  }

  private List<LedgerEntry> entries(String restaurantId, BusinessDay day, LateAdjustments late)
      throws CommittedState.Outdated {
    List<LedgerEntry> entries = reader(restaurantId, day).entries();
    LedgerAmounts.Sum own = new LedgerAmounts.Sum();
    entries.forEach(entry -> own.add(entry.amounts(), 1));
    entries.addAll(late.entries(day, own.amounts()));
    Map<CursorCodec.LedgerPosition, LedgerEntry> sorted = new TreeMap<>(OLDEST_FIRST);
    entries.forEach(entry -> sorted.put(positionOf(entry), entry));
    return List.copyOf(sorted.values());
  }

  private static CursorCodec.LedgerPosition startOf(BusinessDay day) {
    return new CursorCodec.LedgerPosition(day.startMillis(), "");
  }

  private static CursorCodec.LedgerPosition positionOf(LedgerEntry entry) {
    return new CursorCodec.LedgerPosition(entry.atMillis(), entry.id());
  }

  private static Answer found(List<LedgerEntry> page, CursorCodec.LedgerPosition next) {
    return new LedgerQuery.FoundLedgerEntries(
        new LedgerQuery.Page(page, CursorCodec.encodeLedger(next)));
  }

  /** Names are not remembered, because an account can be deleted. */
  private Takings withNames(Takings takings) throws CommittedState.Outdated {
    List<MoneyReceivedReport.Driver> named = new ArrayList<>();
    for (MoneyReceivedReport.Driver driver : takings.money().drivers()) {
      named.add(driver.called(nameOf(driver.id())));
    }
    LedgerReport.Sum ledger = new LedgerReport.Sum().add(takings.ledger());
    for (LedgerReport.Driver driver : takings.ledger().drivers()) {
      ledger.nameDriver(driver.id(), nameOf(driver.id()));
    }
    for (LedgerReport.Deliveries made : takings.ledger().deliveries()) {
      ledger.nameDriver(made.driverId(), nameOf(made.driverId()));
    }
    ledger.nameTillItems(facts);
    return takings.with(
        takings.dishes(),
        takings.money().with(named),
        ledger.report(),
        takings.marketplace().named(facts));
  }

  private String nameOf(String accountId) throws CommittedState.Outdated {
    return accountId == null ? null : facts.nameOf(accountId).orElse(null);
  }

  /** A restaurant looks at its orders, so it may soon ask for its takings. */
  public void looks(String restaurantId, long nowMillis) throws CommittedState.Outdated {
    memory.ahead().looks(restaurantId, nowMillis, facts.region().zone());
  }

  /** Reads a day before anybody asks for it. Returns false if there is none to read. */
  public boolean readAhead() throws CommittedState.Outdated {
    Optional<TakingsPrefetch.PendingDays> next =
        memory.isFull() ? Optional.empty() : memory.ahead().next();
    if (next.isPresent()) {
      ofDay(next.get().restaurantId(), next.get().day(), next.get().nowMillis());
    }
    return next.isPresent();
  }

  private Takings ofDay(String restaurantId, BusinessDay day, long nowMillis)
      throws CommittedState.Outdated {
    return memory.get(restaurantId, day, nowMillis, committed, reader(restaurantId, day)::takings);
  }
}
