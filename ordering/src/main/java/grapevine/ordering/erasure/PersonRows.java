package grapevine.ordering.erasure;

import grapevine.ordering.CanonicalHash;
import grapevine.ordering.Erased;
import grapevine.ordering.ForcedFacts;
import grapevine.ordering.Operation;
import grapevine.ordering.Subjects;
import grapevine.ordering.accounts.AccountFacts;
import grapevine.ordering.contacts.ContactKeys;
import grapevine.ordering.contacts.SetAddress;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.messages.MessageKeys;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.ThreadKind;
import grapevine.ordering.messages.Threads;
import grapevine.ordering.orders.OrderFacts;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.orders.RefundOrder;
import grapevine.ordering.payments.Payment;
import grapevine.ordering.restaurants.RestaurantKeys;
import grapevine.ordering.restaurants.SetFavourite;
import grapevine.ordering.reviews.AnswerReview;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.state.Authored;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.ListRange;
import grapevine.ordering.state.Listing;
import grapevine.ordering.state.OperationKind;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.vouchers.VoucherCode;
import grapevine.ordering.vouchers.VoucherFacts;
import grapevine.protocol.CallId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the rows that hold personal data of the people and orders in a scope. */
public record PersonRows(Scope scope, CommittedState state) {
  private static final int PAGE = 200;

  /** Gets rows one by one, and returns false when it has enough. */
  public interface Visitor {
    boolean visit(OperationRow row) throws CommittedState.Outdated;
  }

  /** Collects the next rows to erase. */
  public Remains remains(long nowMillis) throws CommittedState.Outdated {
    Remains remains = new Remains(state, nowMillis);
    eachOrder(
        order -> {
          remains.addOrder(order);
          return !remains.isFull();
        });
    eachOther(
        row -> {
          if (row.indexEntry().kind() != WriteReview.KIND || addAnswers(row, remains)) {
            remains.add(row);
          }
          return !remains.isFull();
        });
    if (scope.accountId() != null) {
      addAccount(scope.accountId(), remains);
    }
    return remains;
  }

  /** The orders that have to finish first: those that the people have placed, or deliver. */
  public List<String> openOrders(long nowMillis) throws CommittedState.Outdated {
    Remains remains = new Remains(state, nowMillis);
    Visitor note =
        order -> {
          remains.awaits(order);
          return true;
        };
    eachOrder(note);
    if (scope.accountId() != null) {
      eachListed(Subjects.ofCourier(scope.accountId()), note);
    }
    return remains.openOrders();
  }

  /** Visits the orders. Those of one id come with the newest first. */
  public void eachOrder(Visitor visitor) throws CommittedState.Outdated {
    for (String orderId : scope.orderIds()) {
      Optional<OperationRow> order =
          state
              .operation(CanonicalHash.callIdOf(orderId).orElseThrow())
              .filter(row -> row.indexEntry().kind() == OperationKind.ORDER);
      if (order.isPresent() && !visitor.visit(order.get())) {
        return;
      }
    }
    for (String id : ids()) {
      each(
          RowIndex.SUBJECT,
          Subjects.ofCustomer(id),
          OperationKind.ORDER,
          row ->
              row.as(PlaceOrder.class)
                      .filter(
                          order -> isOwn(id, order.customerId(), order.privacyOrNone().byAccount()))
                      .isEmpty()
                  || visitor.visit(row));
    }
  }

  /** Visits all else: messages, notices, reviews, contacts, favourites, and facts. */
  public void eachOther(Visitor visitor) throws CommittedState.Outdated {
    for (String id : ids()) {
      eachListed(Authored.by(id), visitor);
      each(
          RowIndex.AUDIENCE,
          Subjects.ofInbox(Threads.inboxOf(id)),
          PostMessage.KIND,
          row -> !isDirect(row) || visitor.visit(row));
      for (OperationKind kind : List.of(SetEmail.KIND, SetSubscription.KIND, SetAddress.KIND)) {
        each(RowIndex.SUBJECT, ContactKeys.ofPerson(id), kind, visitor);
      }
      each(
          RowIndex.AUDIENCE,
          RestaurantKeys.favouritesOf(id),
          SetFavourite.KIND,
          row ->
              row.as(SetFavourite.class)
                      .filter(set -> isOwn(id, set.customerId(), set.byAccount() != null))
                      .isEmpty()
                  || visitor.visit(row));
      each(RowIndex.AUDIENCE, Subjects.of(Erased.audienceOf(id)), OperationKind.FACT, visitor);
    }
    for (String orderId : scope.orderIds()) {
      long order = Subjects.ofOrder(CanonicalHash.callIdOf(orderId).orElseThrow());
      each(RowIndex.SUBJECT, order, WriteReview.KIND, visitor);
    }
  }

  /** The rows of an order that can hold personal data, apart from its own. */
  static List<OperationRow> ofOrder(OperationRow order, PlaceOrder placed, CommittedState state)
      throws CommittedState.Outdated {
    String id = placed.orderId();
    List<OperationRow> rows = new ArrayList<>();
    List<String> facts =
        new ArrayList<>(
            List.of(
                ForcedFacts.decisionKey(order.callId()),
                OrderFacts.reservationKey(id),
                Payment.key(id)));
    for (OperationRow event :
        state.ofSubject(Subjects.ofOrder(order.callId()), OperationKind.ORDER_EVENT)) {
      // Two orders can have the same first half of their call ids.
      if (event.as(Operation.class).filter(it -> it.orderId().equals(id)).isPresent()) {
        rows.add(event);
        if (event.as(RefundOrder.class).isPresent()) {
          facts.add(ForcedFacts.decisionKey(event.callId()));
        }
      }
    }
    rows.addAll(state.ofSubject(MessageKeys.thread(Threads.ofOrder(id)), PostMessage.KIND));
    // A caller's id is made from the phone number.
    if (placed.byTelephone() != null && !order.isErased()) {
      VoucherCode.parse(Objects.toString(placed.voucher(), ""))
          .ifPresent(code -> facts.add(VoucherFacts.usesKey(code, placed.customerId())));
      long refusals = Subjects.of(Erased.audienceOf(placed.customerId()));
      rows.addAll(
          state.newest(RowIndex.AUDIENCE, refusals, OperationKind.FACT, ListCursor.START, PAGE));
    }
    for (String key : facts) {
      state.operation(Fact.callId(key)).ifPresent(rows::add);
    }
    return rows;
  }

  /** The restaurant's answers to a review may name its author. Returns whether all are added. */
  private boolean addAnswers(OperationRow review, Remains remains) throws CommittedState.Outdated {
    String orderId = review.as(WriteReview.class).map(WriteReview::orderId).orElse("");
    boolean isAll = true;
    for (OperationRow answer :
        state.ofSubject(AnswerReview.KIND.register(orderId), AnswerReview.KIND)) {
      isAll &= remains.add(answer);
    }
    return isAll;
  }

  private static void addAccount(String accountId, Remains remains) throws CommittedState.Outdated {
    remains.addFact(AccountFacts.accountKey(accountId));
    Optional<CallId> created = CanonicalHash.callIdOfAccount(accountId);
    if (created.isPresent()) {
      remains.addFact(ForcedFacts.decisionKey(created.get()));
    }
  }

  /** The ids of its people, with that of the guest from which the account was made. */
  public List<String> ids() throws CommittedState.Outdated {
    Set<String> ids = new LinkedHashSet<>(scope.persons());
    if (scope.accountId() != null) {
      state
          .fact(AccountFacts.accountKey(scope.accountId()), AccountFacts.AccountFact.class)
          .ifPresent(account -> ids.add(account.customerId()));
    }
    return List.copyOf(ids);
  }

  /** A guest's id does not open what was done with the account that was made from it. */
  private boolean isOwn(String id, String customerId, boolean isByAccount) {
    return id.equals(customerId) && !(isByAccount && scope.guestIds().contains(id));
  }

  /** An inbox also has the messages about other people's orders. */
  private static boolean isDirect(OperationRow message) {
    return message.as(PostMessage.class).filter(it -> it.kind() == ThreadKind.DIRECT).isPresent();
  }

  private void each(RowIndex index, long key, OperationKind kind, Visitor visitor)
      throws CommittedState.Outdated {
    List<OperationRow> page = state.newest(index, key, kind, ListCursor.START, PAGE);
    while (true) {
      for (OperationRow row : page) {
        if (!visitor.visit(row)) {
          return;
        }
      }
      if (page.size() < PAGE) {
        return;
      }
      page = state.newest(index, key, kind, ListCursor.at(page.get(PAGE - 1)), PAGE);
    }
  }

  private void eachListed(long list, Visitor visitor) throws CommittedState.Outdated {
    List<Listing> page = state.listed(ListRange.all(list), PAGE);
    while (true) {
      for (Listing entry : page) {
        if (!visitor.visit(state.operation(entry.place().callId()).orElseThrow())) {
          return;
        }
      }
      if (page.size() < PAGE) {
        return;
      }
      page =
          state.listed(new ListRange(list, page.get(PAGE - 1).place(), Long.MIN_VALUE, true), PAGE);
    }
  }
}
