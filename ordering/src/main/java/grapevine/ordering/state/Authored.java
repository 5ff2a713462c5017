package grapevine.ordering.state;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.Json;
import grapevine.ordering.Subjects;
import grapevine.ordering.accounts.AccountFacts;
import grapevine.ordering.accounts.NameKind;
import grapevine.ordering.messages.PostMessage;
import grapevine.ordering.messages.PostNotice;
import grapevine.ordering.reviews.WriteReview;
import java.util.List;
import java.util.Optional;

/**
 * Lists what each person has written or registered. The indexes of these rows are taken by their
 * threads and restaurants, so an export or an erasure would otherwise have to read all rows.
 */
public final class Authored {
  /** The kinds of operations that have an author. */
  public static final List<OperationKind> KINDS =
      List.of(PostNotice.KIND, PostMessage.KIND, WriteReview.KIND);

  private static final String ACCOUNT_NAME = AccountFacts.nameKey(NameKind.ACCOUNT, "");

  private Authored() {}

  /** The key of the list of an account or a guest. */
  public static long by(String personId) {
    return Subjects.of("authored/" + personId);
  }

  /** Empty for a row that has no author. */
  public static List<Listing> listingsOf(OperationRow row) {
    ListCursor place = new ListCursor(row.indexEntry().atMillis(), row.callId());
    return authorOf(row).stream().map(person -> new Listing(by(person), place, 0, null)).toList();
  }

  private static Optional<String> authorOf(OperationRow row) {
    if (row.indexEntry().kind() == OperationKind.FACT) {
      String key = Fact.keyIn(row);
      return key.startsWith(ACCOUNT_NAME)
          ? Optional.of(Json.readOwn(Fact.valueIn(row, key), AccountFacts.NameFact.class).owner())
          : Optional.empty();
    }
    if (!KINDS.contains(row.indexEntry().kind())) {
      return Optional.empty();
    }
    JsonNode by = Json.readOwn(row.body().bytes(), JsonNode.class).path("by");
    return Optional.ofNullable(by.path("accountId").textValue())
        .or(() -> Optional.ofNullable(by.path("customerId").textValue()));
  }
}
