package grapevine.ordering.erasure;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.accounts.AccountStorageSchema;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.contacts.ContactKeys;
import grapevine.ordering.contacts.SetConsent;
import grapevine.ordering.mail.AccountMailKind;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.PostNotice;
import grapevine.ordering.notifications.Notification;
import grapevine.ordering.outbox.Action;
import grapevine.ordering.outbox.Task;
import grapevine.ordering.reviews.WriteReview;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.OperationRow;
import grapevine.ordering.state.WorkListEntry;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Maintains a list for each person of the rows that the person has written or registered, and of
 * the emails and push messages to a person or about an order. The two database indexes of these
 * rows are already used for message threads and restaurants, so without the per-person lists an
 * export or an erasure would have to scan all rows.
 */
public final class RowsByPerson {
  /** The kinds of operations that have an author. */
  public static final List<OperationKind> KINDS =
      List.of(PostNotice.KIND, PostMessage.KIND, WriteReview.KIND, SetConsent.KIND);

  private static final String ACCOUNT_NAME = AccountStorageSchema.nameKey(NameKind.ACCOUNT, "");

  private static final String NOTIFICATION = Action.key(Notification.PREFIX);
  private static final String ACCOUNT_MAIL = Action.key(AccountMailKind.PREFIX);

  private RowsByPerson() {}

  /** The key of the list of an account, a guest or an order. */
  public static long by(String personId) {
    return IndexKeys.of("authored/" + personId);
  }

  /** Empty for a row that has no author. */
  public static List<WorkListEntry> listingsOf(OperationRow row) {
    ListCursor place = new ListCursor(row.indexEntry().atMillis(), row.callId());
    if (row.indexEntry().kind() == SetConsent.KIND) {
      // A list of their own, so that a customer's page need not read all the customer's messages.
      String person = Json.readOwn(row.body().bytes(), JsonNode.class).path("person").asText();
      return List.of(new WorkListEntry(ContactKeys.consentsOf(person), place, 0, null));
    }
    Stream<String> ids =
        row.indexEntry().kind() == OperationKind.FACT ? idsIn(row) : authorOf(row).stream();
    return ids.map(id -> new WorkListEntry(by(id), place, 0, null)).toList();
  }

  /** The owner of a name. For a mail or a push message, its reader, and its order if it has one. */
  private static Stream<String> idsIn(OperationRow fact) {
    String key = Fact.keyIn(fact);
    if (key.startsWith(ACCOUNT_NAME)) {
      return Stream.of(
          Json.readOwn(Fact.valueIn(fact, key), AccountStorageSchema.NameFact.class).owner());
    }
    if (!key.startsWith(NOTIFICATION) && !key.startsWith(ACCOUNT_MAIL)) {
      return Stream.empty();
    }
    Task task = Json.readOwn(Fact.valueIn(fact, key), Action.class).task();
    // The details of both kinds end with the person.
    String detail = Objects.toString(task.detail(), "");
    String person = detail.substring(detail.lastIndexOf(' ') + 1);
    return key.startsWith(NOTIFICATION) ? Stream.of(person, task.subject()) : Stream.of(person);
  }

  private static Optional<String> authorOf(OperationRow row) {
    if (!KINDS.contains(row.indexEntry().kind())) {
      return Optional.empty();
    }
    JsonNode by = Json.readOwn(row.body().bytes(), JsonNode.class).path("by");
    return Optional.ofNullable(by.path("accountId").textValue())
        .or(() -> Optional.ofNullable(by.path("customerId").textValue()));
  }
}
