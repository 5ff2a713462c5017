package grapevine.ordering.mail;

import grapevine.common.region.Translator;
import grapevine.ordering.Answer;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.contacts.ContactReader;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.grants.AddressQuestion;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.OrderQueryHandler;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.restaurants.BuiltInCatalogue;
import grapevine.ordering.restaurants.Restaurant;
import grapevine.ordering.restaurants.RestaurantCaches;
import grapevine.ordering.restaurants.RestaurantProfile;
import grapevine.ordering.restaurants.RestaurantReader;
import grapevine.ordering.restaurants.RestaurantsWithProfile;
import grapevine.ordering.shops.ShopReader;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.takings.CreditNote;
import grapevine.ordering.takings.Receipt;
import grapevine.ordering.takings.ReceiptReader;
import grapevine.ordering.text.TextCleaner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Answers each {@link MailQuery} from one committed state. */
public record MailReader(FactReader facts, ReceiptReader receipts) {
  private static final int MAILS_MAX = 100;

  /** For a performer, which keeps nothing from one state to the next. */
  static MailReader of(CommittedState state, BuiltInCatalogue catalogue) {
    FactReader facts = new FactReader(state, catalogue.isDemo());
    return new MailReader(
        facts,
        new ReceiptReader(
            state,
            OrderQueryHandler.once(facts),
            new RestaurantReader(state.uncached(), new RestaurantCaches(), catalogue)));
  }

  /** How many of the emails that the office lists were dropped for their age since this time. */
  public static long droppedAsLate(CommittedState state, long sinceMillis)
      throws CommittedState.Outdated {
    return mails(state).stream()
        .filter(mail -> mail.state() == Action.State.GIVEN_UP && mail.dueAtMillis() >= sinceMillis)
        .filter(mail -> MailPerformer.LATE.equals(mail.note()))
        .count();
  }

  public Answer answer(MailQuery<?> query) throws CommittedState.Outdated {
    if (query instanceof MailQuery.GetRecipient get) {
      return new MailQuery.FoundRecipient(
          Recipient.read(get.person(), facts),
          facts.settings().sendsMail(),
          AddressQuestion.<CommittedState.Outdated>of(get.person(), facts::find).reason());
    }
    if (query instanceof MailQuery.GetOrderStatusText get) {
      return news(get.orderId(), Translator.of(facts.region(), get.language()))
          .<Answer>map(MailQuery.FoundOrderStatusText::new)
          .orElseGet(OrderQueryHandler::unknown);
    }
    if (query instanceof MailQuery.FindAddressHolders find) {
      return holders(find.address());
    }
    return new MailQuery.FoundMails(mails(facts.committed()));
  }

  private MailQuery.FoundAddressHolders holders(String address) throws CommittedState.Outdated {
    List<MailQuery.AddressHolder> holders = new ArrayList<>();
    for (String id : MailStorageSchema.<CommittedState.Outdated>holders(address, facts::find)) {
      Optional<Account> account = facts.account(id).filter(Account::canLogIn);
      Optional<SetEmail> email = new ContactReader(facts).email(id);
      if (account.isPresent() && email.isPresent()) {
        holders.add(new MailQuery.AddressHolder(account.get(), email.get().email()));
      }
    }
    return new MailQuery.FoundAddressHolders(holders);
  }

  Optional<OrderStatusText> news(String orderId, Translator translator)
      throws CommittedState.Outdated {
    Optional<OrderReader.Found> found = receipts.orders().find(orderId);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Order order = found.get().order();
    String phone =
        profile(order.restaurantId())
            .map(RestaurantProfile::phone)
            .filter(text -> !text.isBlank())
            .orElse(null);
    Receipt receipt = receipts.of(found.get(), translator);
    // Most orders have no refund, and need no ledger.
    boolean hasRefunds = order.payment() != null && !order.payment().refunds().isEmpty();
    List<CreditNote> notes = hasRefunds ? receipts.creditNotes(found.get(), receipt) : null;
    OrderStatusText.OnlineSums sums = OrderStatusText.OnlineSums.of(found.get().account());
    return Optional.of(OrderStatusText.of(order, sums, receipt, notes, phone, translator));
  }

  Optional<RestaurantProfile> profile(String restaurantId) throws CommittedState.Outdated {
    return receipts.kitchens().find(restaurantId).map(run -> run.restaurant().shownProfile());
  }

  /**
   * Who writes about accounts: the restaurant, if the cluster is for one and this reader may get
   * its words. Else the host.
   */
  String siteName(boolean isConfirmed) throws CommittedState.Outdated {
    Optional<Restaurant> only =
        new ShopReader(facts, receipts.kitchens(), new RestaurantsWithProfile())
            .only()
            .map(RestaurantReader.ConfiguredRestaurant::restaurant);
    return only.isPresent() && (isConfirmed || isOwnedByOperator(only.get().id()))
        ? TextCleaner.plain(only.get().name())
        : MailComposer.host(facts.settings());
  }

  /** Any other owner could name a restaurant or a dish after an advertisement, and order it. */
  boolean isOwnedByOperator(String restaurantId) throws CommittedState.Outdated {
    Optional<String> owner = facts.ownerOf(restaurantId);
    return owner.isPresent()
        && facts
            .account(owner.get())
            .filter(it -> !it.deleted() && it.role() == Role.OPERATOR)
            .isPresent();
  }

  private static List<Action> mails(CommittedState state) throws CommittedState.Outdated {
    return state
        .newest(
            RowIndex.AUDIENCE,
            IndexKeys.of(Notification.MAIL_SERVER),
            OperationKind.FACT,
            ListCursor.START,
            MAILS_MAX)
        .stream()
        // Another audience can have the same fingerprint.
        .filter(row -> Fact.keyIn(row).startsWith(Action.key("")))
        .map(row -> Fact.read(row, Action.class))
        .filter(action -> action.task().kind() == Task.Kind.MAIL)
        .sorted(Comparator.comparingLong(Action::wantedAtMillis).reversed())
        .toList();
  }
}
