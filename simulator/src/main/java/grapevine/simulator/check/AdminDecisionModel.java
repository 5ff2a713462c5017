package grapevine.simulator.check;

import grapevine.common.Json;
import grapevine.ordering.Answer;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.Operation;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.AccountPermissions;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.Employee;
import grapevine.ordering.accounts.IssueLink;
import grapevine.ordering.accounts.LogOutEverywhere;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.RedeemLink;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.ServiceFee;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.vouchers.EndVoucher;
import grapevine.ordering.vouchers.IssueVoucher;
import grapevine.ordering.vouchers.ListVouchers;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A reference model of the administrative decisions for one restaurant whose staff are couriers
 * (invariant 33). The model follows the forced sequence and predicts the result of each decision
 * about a one-time link, staff role, approval, password, setting or voucher. The model also
 * predicts what queries must return after each decision. The model shares no code with the
 * production code that it checks.
 */
public final class AdminDecisionModel implements Probe {
  public static final String NAME = "office";
  public static final String RESTAURANT = "takeaway";

  /** It has logged in with the first password. */
  public static final String SESSION = "first session";

  private final Set<CallId> decided = new LinkedHashSet<>();
  private final TreeMap<String, Person> people = new TreeMap<>();
  private final Map<String, OneTimeLink> links = new LinkedHashMap<>();
  private final Set<String> usedLinks = new TreeSet<>();
  private final Map<String, ListVouchers.Item> vouchers = new LinkedHashMap<>();
  // The simulator's cluster has the demo, and so its settings.
  private ServiceFee fee = ServiceFee.FIRST;
  private boolean isOpenToCouriers = true;

  // By F: the right answers from that decision on.
  private final TreeMap<Long, Map<Query<?>, Answer>> answers = new TreeMap<>(Map.of(0L, Map.of()));
  private final Map<CoverageMark, Integer> marks = new EnumMap<>(CoverageMark.class);

  private static final class Person {
    private final String name;
    private CourierApproval approval = CourierApproval.WAITING;
    private StaffRole job;
    private int passwordTurn;
    private boolean isSessionEnded;

    Person(String name) {
      this.name = name;
    }
  }

  public List<String> accounts() {
    return List.copyOf(people.keySet());
  }

  public int passwordTurnOf(String account) {
    return people.get(account).passwordTurn;
  }

  /** Queries, and what they must answer when this many forced commands are executed. */
  public Map<Query<?>, Answer> answersAt(long forced) {
    return answers.floorEntry(forced).getValue();
  }

  public Map<CoverageMark, Integer> marks() {
    return marks;
  }

  /**
   * One decision of each call id is enough, because {@link ForcedSequenceChecker} compares the
   * others.
   */
  @Override
  public void decided(MemberId replica, LogRecord record, Value.Decision decision) {
    if (!decided.add(record.callId())) {
      return;
    }
    Operation operation = Json.readOwn(record.update().operation().bytes(), Operation.class);
    Optional<Boolean> isGranted = decide(operation);
    if (isGranted.isPresent()) {
      ForcedResult result = Json.readOwn(decision.result().bytes(), ForcedResult.class);
      if (isGranted.get() != (result instanceof ForcedResult.Done)) {
        throw new InvariantViolated(NAME, operation + " must not get " + result);
      }
      answers.put(record.dot().n(), answersNow());
    }
  }

  /** Whether the operation is granted; empty if it belongs to another workload. */
  private Optional<Boolean> decide(Operation operation) {
    if (operation instanceof CreateAccount create && create.role() == Role.COURIER) {
      return Optional.of(create(create));
    } else if (operation instanceof RedeemLink use) {
      return Optional.of(use(use));
    } else if (operation instanceof ChangePassword change) {
      return Optional.of(changePassword(change.accountId(), change.turn(), change.keptSession()));
    } else if (operation instanceof LogOutEverywhere logOut) {
      return Optional.of(logOutEverywhere(people.get(logOut.accountId())));
    } else if (operation instanceof PlaceOrder order && order.restaurantId().equals(RESTAURANT)) {
      return Optional.of(redeem(order.voucher()));
    } else if (operation instanceof IssueLink issue) {
      links.put(issue.linkId(), issue.link());
    } else if (operation instanceof SetStaffRole set) {
      countIf(
          set.job() == null && people.get(set.accountId()).job != null, CoverageMark.JOB_REMOVED);
      people.get(set.accountId()).job = set.job();
    } else if (operation instanceof ApproveCourier approve) {
      countIf(!approve.approved(), CoverageMark.APPROVAL_WITHDRAWN);
      people.get(approve.accountId()).approval =
          approve.approved() ? CourierApproval.APPROVED : CourierApproval.WITHDRAWN;
    } else if (operation instanceof ChangeSettings change) {
      marks.merge(CoverageMark.SETTINGS_CHANGED, 1, Integer::sum);
      fee = Objects.requireNonNullElse(change.serviceFee(), fee);
      isOpenToCouriers = Objects.requireNonNullElse(change.openToCouriers(), isOpenToCouriers);
    } else if (operation instanceof IssueVoucher issue && RESTAURANT.equals(issue.restaurantId())) {
      vouchers.put(
          issue.code(),
          new ListVouchers.Item(
              issue.code(), issue.discountPence(), issue.limit(), null, 0, RESTAURANT, false));
    } else if (operation instanceof EndVoucher end) {
      vouchers.computeIfPresent(end.code(), (code, before) -> changed(before, 0, true));
    } else {
      return Optional.empty();
    }
    return Optional.of(true);
  }

  private boolean create(CreateAccount create) {
    boolean isFree = people.values().stream().noneMatch(other -> other.name.equals(create.name()));
    if (isFree) {
      people.put(create.accountId(), new Person(create.name()));
    }
    return isFree;
  }

  private boolean use(RedeemLink use) {
    countIf(usedLinks.contains(use.linkId()), CoverageMark.USED_LINK_REFUSED);
    CreateAccount newAccount = use.newAccount();
    if (!isUsable(use.linkId(), use.atMillis()) || (newAccount != null && !create(newAccount))) {
      return false;
    }
    OneTimeLink link = links.get(use.linkId());
    if (link.purpose() == OneTimeLink.Purpose.RESET) {
      changePassword(link.accountId(), link.passwordTurn(), null);
    } else {
      people.get(newAccount == null ? use.accountId() : newAccount.accountId()).job = link.job();
    }
    usedLinks.add(use.linkId());
    marks.merge(CoverageMark.LINK_USED, 1, Integer::sum);
    return true;
  }

  private boolean isUsable(String linkId, long atMillis) {
    OneTimeLink link = links.get(linkId);
    return link != null
        && !usedLinks.contains(linkId)
        && atMillis < link.expiresAtMillis()
        && (link.accountId() == null || link.passwordTurn() == passwordTurnOf(link.accountId()));
  }

  private boolean changePassword(String account, int turn, String keptSession) {
    Person person = people.get(account);
    boolean isKnown = person.passwordTurn == turn;
    if (isKnown) {
      person.passwordTurn++;
      person.isSessionEnded = !SESSION.equals(keptSession);
    }
    marks.merge(
        isKnown ? CoverageMark.PASSWORD_CHANGED : CoverageMark.OLD_PASSWORD_REFUSED,
        1,
        Integer::sum);
    return isKnown;
  }

  /** Only {@link #SESSION} does this, and it must not bring itself back once it has ended. */
  private static boolean logOutEverywhere(Person person) {
    if (!person.isSessionEnded) {
      person.passwordTurn++;
    }
    return !person.isSessionEnded;
  }

  private boolean redeem(String code) {
    ListVouchers.Item voucher = vouchers.get(code);
    countIf(voucher.ended(), CoverageMark.ENDED_VOUCHER_REFUSED);
    if (!voucher.ended()) {
      vouchers.put(code, changed(voucher, 1, false));
    }
    return !voucher.ended();
  }

  /** The codes in the sequence in which they were issued. */
  public List<String> voucherCodes() {
    return List.copyOf(vouchers.keySet());
  }

  private static ListVouchers.Item changed(ListVouchers.Item before, int uses, boolean isEnded) {
    return new ListVouchers.Item(
        before.code(),
        before.discountPence(),
        before.limit(),
        null,
        before.used() + uses,
        RESTAURANT,
        isEnded);
  }

  private void countIf(boolean isReached, CoverageMark mark) {
    marks.merge(mark, isReached ? 1 : 0, Integer::sum);
  }

  private Map<Query<?>, Answer> answersNow() {
    Map<Query<?>, Answer> now = new LinkedHashMap<>();
    TreeMap<String, Employee> staffByName = new TreeMap<>();
    people.forEach(
        (id, person) -> {
          now.put(new AccountQuery.GetSession(SESSION, id, null), sessionOf(person));
          if (person.job != null) {
            staffByName.put(person.name, new Employee(id, person.name, person.job));
          }
        });
    now.put(
        new AccountQuery.ListStaff(RESTAURANT),
        new AccountQuery.FoundStaff(List.copyOf(staffByName.values())));
    links.forEach(
        (id, link) -> {
          String name = link.accountId() == null ? null : people.get(link.accountId()).name;
          long lastMoment = link.expiresAtMillis() - 1;
          now.put(
              new AccountQuery.GetLink(id, lastMoment),
              new AccountQuery.FoundLink(link, isUsable(id, lastMoment), name));
        });
    Settings settings =
        new Settings(
            Settings.Business.MARKETPLACE,
            fee,
            isOpenToCouriers,
            false,
            true,
            false,
            null,
            null,
            null,
            null,
            null,
            false,
            null);
    now.put(new Settings.GetSettings(), new Settings.FoundSettings(settings));
    List<ListVouchers.Item> newestFirst = new ArrayList<>(vouchers.values());
    Collections.reverse(newestFirst);
    now.put(
        new ListVouchers(RESTAURANT, null, Query.MAX_LIMIT, null),
        new ListVouchers.FoundVouchers(newestFirst, newestFirst.size(), null));
    return now;
  }

  private Answer sessionOf(Person person) {
    boolean isBarred =
        person.approval == CourierApproval.WAITING
            ? !isOpenToCouriers
            : person.approval == CourierApproval.WITHDRAWN;
    TreeMap<String, StaffRole> jobs = new TreeMap<>();
    if (person.job != null) {
      jobs.put(RESTAURANT, person.job);
    }
    AccountPermissions rights =
        isBarred || person.job != null ? new AccountPermissions(jobs, isBarred) : null;
    return new AccountQuery.FoundSession(person.isSessionEnded, Role.COURIER, rights);
  }
}
