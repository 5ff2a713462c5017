package grapevine.ordering.accounts;

import java.util.List;

/**
 * One page of accounts, without their password hashes. {@code nextCursor} is null on the last page.
 */
public record AccountPage(List<Account> items, String nextCursor) {
  public AccountPage {
    items = List.copyOf(items);
  }
}
