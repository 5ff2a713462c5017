package grapevine.frontend.api.takings;

import grapevine.ordering.orders.Author;
import grapevine.ordering.orders.SaleAuthors;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The columns in which the files of orders and of ledger entries name who did what to a sale. */
@NullMarked
final class AuthorColumns {
  static final List<String> HEADINGS = List.of("Sold by", "Voided by", "Voided on", "Allowed by");

  private AuthorColumns() {}

  static List<Object> cells(@Nullable SaleAuthors authors) {
    if (authors == null) {
      return Collections.nCopies(HEADINGS.size(), "");
    }
    // A void that no manager has allowed has not happened, as far as the books go.
    return Boolean.TRUE.equals(authors.saleStands())
        ? List.of(nameOf(authors.soldBy()), "", "", "")
        : Arrays.asList(
            nameOf(authors.soldBy()),
            nameOf(authors.voidedBy()),
            Objects.requireNonNullElse(authors.voidedOn(), ""),
            nameOf(authors.allowedBy()));
  }

  private static String nameOf(@Nullable Author author) {
    return author == null ? "" : Objects.requireNonNullElse(author.name(), author.id());
  }
}
