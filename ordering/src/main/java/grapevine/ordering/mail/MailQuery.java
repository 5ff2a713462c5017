package grapevine.ordering.mail;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonView;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Answer;
import grapevine.ordering.Bounds;
import grapevine.ordering.Query;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.grants.AddressQuestion;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.outbox.Action;
import java.util.List;

/** Queries about mail, and their answers. */
public sealed interface MailQuery<A extends Answer> extends Query<A> {

  record GetRecipient(String person) implements MailQuery<FoundRecipient> {
    public GetRecipient {
      Bounds.required("person", person, Bounds.ID_CHARS);
    }
  }

  /**
   * @param reasonToCheck that of the account's open {@link AddressQuestion}; else null
   */
  record FoundRecipient(
      Recipient recipient,
      boolean mailIsOn,
      @JsonInclude(JsonInclude.Include.NON_NULL) @JsonView(FeatureLevel.Level13.class)
          Ending reasonToCheck)
      implements Answer {}

  /**
   * Finds the accounts whose last confirmed address has this hash.
   *
   * @param address as in {@link MailTokensAndHashes.Hashes}
   */
  record FindAddressHolders(String address) implements MailQuery<FoundAddressHolders> {
    public FindAddressHolders {
      Bounds.required("address", address, Bounds.ID_CHARS);
    }
  }

  /**
   * @param holders the account that has confirmed the address last comes first
   */
  record FoundAddressHolders(List<AddressHolder> holders) implements Answer {
    public FoundAddressHolders {
      holders = List.copyOf(holders);
    }
  }

  /**
   * @param account with the data needed to log in
   * @param email the account's present address, which may have replaced the confirmed one
   */
  record AddressHolder(Account account, String email) {}

  /**
   * Reads an order's status for a visitor who has opened the link in an email about that order.
   *
   * @param language the visitor's; null, and then not written, for English
   */
  @JsonTypeName("get-order-news")
  record GetOrderStatusText(
      String orderId, @JsonInclude(JsonInclude.Include.NON_NULL) String language)
      implements MailQuery<FoundOrderStatusText> {
    public GetOrderStatusText {
      Bounds.required("orderId", orderId, Bounds.ID_CHARS);
    }
  }

  @JsonTypeName("order-news")
  record FoundOrderStatusText(OrderStatusText news) implements Answer {}

  /** Lists the most recent emails, for operators. */
  record ListMails() implements MailQuery<FoundMails> {}

  /**
   * @param mails the one that was wanted last comes first
   */
  record FoundMails(List<Action> mails) implements Answer {
    public FoundMails {
      mails = List.copyOf(mails);
    }
  }
}
