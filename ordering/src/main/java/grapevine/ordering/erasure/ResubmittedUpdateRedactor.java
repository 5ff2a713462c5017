package grapevine.ordering.erasure;

import grapevine.ordering.DerivedIds;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.Operation;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.PostAuthor;
import grapevine.ordering.contacts.SetAddress;
import grapevine.ordering.contacts.SetConsent;
import grapevine.ordering.contacts.SetEmail;
import grapevine.ordering.contacts.SetSubscription;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.PostNotice;
import grapevine.ordering.messages.ThreadAndInboxIds;
import grapevine.ordering.messages.ThreadKind;
import grapevine.ordering.orders.PlaceOrder;
import grapevine.ordering.restaurants.SetFavourite;
import grapevine.ordering.reviews.AnswerReview;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.Redaction;
import grapevine.ordering.state.RowIndex;
import grapevine.protocol.CallId;
import grapevine.protocol.LogRecord;
import grapevine.protocol.Member;
import grapevine.protocol.Update;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Removes erased personal data from the updates that a retired member resubmits because no other
 * member had them (R30). An erasure that erased its last row before the retirement had already
 * collected all earlier updates. An erasure that was not finished by then has missed the
 * resubmitted updates, so the member redacts them before they reach a different log. This class
 * does no I/O. Pass all log records of a retired member, in order, through the same instance.
 */
public final class ResubmittedUpdateRedactor {
  private static final int PAGE = 200;

  /** Orders that were blanked here. They need not be executed yet when their events follow. */
  private final Set<String> blanked = new HashSet<>();

  /** The record's update, or what {@link Redaction} leaves of it. */
  public Update toResubmit(LogRecord record, CommittedState state) throws CommittedState.Outdated {
    long retiredAt =
        state.members().stream()
            .filter(member -> member.id().equals(record.origin()))
            .mapToLong(Member::since)
            .findFirst()
            .orElse(0);
    OperationRow row = OperationRow.of(0, record);
    if (!new MissedErasures(state, retiredAt, blanked).covers(row)) {
      return record.update();
    }
    row.as(PlaceOrder.class).ifPresent(order -> blanked.add(order.orderId()));
    return Redaction.of(record.update(), row.indexEntry().kind());
  }

  /**
   * The erasures that have missed a member's updates.
   *
   * @param retiredAt F of its retirement
   */
  private record MissedErasures(CommittedState state, long retiredAt, Set<String> blanked) {
    boolean covers(OperationRow row) throws CommittedState.Outdated {
      Optional<OperationRow> known = state.operation(row.callId());
      if (known.isPresent()) {
        // The member makes no record of a call id that it knows (R6).
        return known.get().isErased();
      }
      Operation operation = row.as(Operation.class).orElse(null);
      if (operation instanceof PlaceOrder order) {
        return coversOrder(row, order);
      }
      if (operation instanceof PostMessage message) {
        return coversMessage(message);
      }
      if (operation instanceof PostNotice notice) {
        return coversAuthor(notice.by());
      }
      if (operation instanceof WriteReview review) {
        return coversAuthor(review.by()) || coversOrder(review.orderId());
      }
      if (operation instanceof SetFavourite set) {
        return coversPerson(set.customerId(), set.byAccount() != null);
      }
      if (operation instanceof SetEmail set) {
        return coversPerson(set.person(), false);
      }
      if (operation instanceof SetConsent set) {
        return coversPerson(set.person(), false);
      }
      if (operation instanceof SetAddress set) {
        return coversPerson(set.person(), false);
      }
      if (operation instanceof SetSubscription set) {
        return coversPerson(set.person(), false);
      }
      boolean isOfOrder =
          operation instanceof AnswerReview || row.indexEntry().kind() == OperationKind.ORDER_EVENT;
      return operation != null && isOfOrder && coversOrder(operation.orderId());
    }

    private boolean coversMessage(PostMessage message) throws CommittedState.Outdated {
      Optional<String> reader =
          ThreadAndInboxIds.ownerOf(message.inbox())
              .filter(any -> message.kind() == ThreadKind.DIRECT);
      String about = Objects.toString(message.about(), "");
      return coversAuthor(message.by())
          || (reader.isPresent() && coversPerson(reader.get(), true))
          || (message.thread().equals(ThreadAndInboxIds.ofOrder(about)) && coversOrder(about));
    }

    private boolean coversOrder(String orderId) throws CommittedState.Outdated {
      Optional<CallId> callId = DerivedIds.callIdOf(orderId);
      Optional<OperationRow> row =
          callId.isEmpty() ? Optional.empty() : state.operation(callId.get());
      Optional<PlaceOrder> order = row.flatMap(found -> found.as(PlaceOrder.class));
      return blanked.contains(orderId)
          || (order.isPresent() && coversOrder(row.get(), order.get()));
    }

    private boolean coversOrder(OperationRow row, PlaceOrder order) throws CommittedState.Outdated {
      return row.isErased()
          || coversPerson(order.customerId(), order.privacyOrNone().byAccount())
          || isInAnyScope(order.orderId(), row.indexEntry().atMillis());
    }

    /** Whether an operator has named the order, or retention has passed it. */
    private boolean isInAnyScope(String orderId, long dueAtMillis) throws CommittedState.Outdated {
      ListCursor place = ListCursor.START;
      while (true) {
        List<OperationRow> page =
            state.newest(
                RowIndex.AUDIENCE, IndexKeys.of(Erasure.ALL), OperationKind.FACT, place, PAGE);
        for (OperationRow row : page) {
          Erasure erasure = Fact.read(row, Erasure.class);
          ErasureScope scope = erasure.scope();
          boolean isOld = scope.beforeMillis() != null && dueAtMillis < scope.beforeMillis();
          if ((isOld || scope.orderIds().contains(orderId)) && hasMissed(erasure.id())) {
            return true;
          }
        }
        // The erasure that has changed last comes first.
        if (page.size() < PAGE || page.get(PAGE - 1).dot().n() < retiredAt) {
          return false;
        }
        place = ListCursor.at(page.get(PAGE - 1));
      }
    }

    private boolean coversAuthor(PostAuthor by) throws CommittedState.Outdated {
      boolean isByAccount = by.accountId() != null;
      return coversPerson(isByAccount ? by.accountId() : by.customerId(), isByAccount);
    }

    /**
     * An account's erasure covers the guest from which it was made. A guest's erasure does not
     * cover what was done with the account.
     */
    private boolean coversPerson(String id, boolean isByAccount) throws CommittedState.Outdated {
      Optional<AccountStorageSchema.GuestFact> taken =
          state.fact(AccountStorageSchema.guestKey(id), AccountStorageSchema.GuestFact.class);
      return taken.isEmpty()
          ? hasLastMissed(id)
          : hasLastMissed(taken.get().accountId()) || (!isByAccount && hasLastMissed(id));
    }

    private boolean hasLastMissed(String personId) throws CommittedState.Outdated {
      Optional<Erasure.LastForPerson> last =
          state.fact(Erasure.LastForPerson.key(personId), Erasure.LastForPerson.class);
      return last.isPresent() && hasMissed(last.get().erasureId());
    }

    private boolean hasMissed(String erasureId) throws CommittedState.Outdated {
      return state
          .operation(Fact.callId(Erasure.AllRowsErased.key(erasureId)))
          .filter(emptied -> emptied.dot().n() < retiredAt)
          .isEmpty();
    }
  }
}
