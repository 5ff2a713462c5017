package grapevine.ordering.stories;

import grapevine.ordering.orders.Order;
import grapevine.ordering.orders.VatShare;
import grapevine.ordering.stories.Books.Difference;
import grapevine.ordering.takings.Receipt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One order after some steps, both in the model and in the product. A story never changes; a step
 * gives a new one.
 *
 * @param receipt the one that the customer has got; null if the docs do not say what it contains
 * @param differences what the last step has got wrong
 */
@NullMarked
record Story(
    String text,
    Facts facts,
    StoryReplica replica,
    Books books,
    @Nullable Given receipt,
    List<Difference> differences) {

  /** A receipt, and how many credit notes were issued before it last changed. */
  record Given(Receipt receipt, int notesBefore) {}

  static Story of(Start start) {
    StoryReplica replica = StoryShop.begin(start);
    Facts facts = Facts.of(start);
    Books books = Books.of(replica);
    return new Story(
        start + ":", facts, replica, books, new Given(books.receipt(), 0), books.against(facts));
  }

  /** Returns a story with the same facts if the step is refused. */
  Story then(Step step) {
    String longer = text + " " + step;
    Facts.Verdict verdict = facts.verdict(step);
    StoryReplica next = replica.copy(0);
    Staff staff = new Staff(next, facts, books);
    if (!staff.attempt(step)) {
      // Only an update can change the state.
      boolean isRight = verdict != Facts.Verdict.ALLOWED && next.made().isEmpty();
      return unchanged(longer, isRight ? null : "refused");
    }
    if (verdict == Facts.Verdict.REFUSED) {
      return unchanged(longer, "not refused");
    }
    next.runOutbox();
    Facts after = facts.after(step, staff.linePence(step));
    Books now = Books.of(next);
    List<Difference> found = new ArrayList<>(now.against(after));
    found.addAll(now.since(books));
    Given given = receiptAfter(step, now);
    boolean isRepaid = after.money().keptPence() <= after.pricePence();
    // The next receipt waits until the added dishes are paid.
    boolean isOutdated = now.receipt().receiptNumber() != null && after.duePence() > 0;
    if (given != null && isRepaid && !isOutdated && !now.entries().isEmpty()) {
      found.addAll(now.againstReceipt(given.receipt(), given.notesBefore()));
    }
    return new Story(longer, after, next, now, given, found);
  }

  /**
   * Both steps are decided on this story's state, and are then executed in this sequence. Empty
   * unless the product accepts each of them alone.
   */
  Optional<Story> thenBoth(Step first, Step second) {
    Staff one = new Staff(replica.copy(0), facts, books);
    Staff other = new Staff(replica.copy(1), facts, books);
    if (!one.attempt(first) || !other.attempt(second)) {
      return Optional.empty();
    }
    StoryReplica merged = one.replica();
    Books between = Books.of(merged);
    boolean isSecondDone = other.replica().made().stream().allMatch(merged::execute);
    merged.runOutbox();
    Books now = Books.of(merged);
    List<Facts> possible =
        isSecondDone
            ? afterBoth(first, one.linePence(first), second, other.linePence(second))
            : List.of(facts.after(first, one.linePence(first)));
    Facts nearest =
        possible.stream().min(Comparator.comparing(it -> now.against(it).size())).orElseThrow();
    List<Difference> found = new ArrayList<>(now.against(nearest));
    found.addAll(now.since(books));
    found.addAll(now.notesSince(between));
    String longer = text + " " + first + " while " + second;
    return Optional.of(new Story(longer, nearest, merged, now, null, found));
  }

  /** Of two forced updates, the second counts only as far as it still could be done. */
  private List<Facts> afterBoth(Step first, long firstPence, Step second, long secondPence) {
    if (!facts.needsMajority(first) || !facts.needsMajority(second)) {
      return facts.afterBoth(first, firstPence, second, secondPence);
    }
    Facts between = facts.after(first, firstPence);
    boolean counts =
        between.verdict(second) == Facts.Verdict.ALLOWED && !(first == second && first.isRemoval());
    return List.of(counts ? between.after(second, secondPence) : between);
  }

  /** The receipt that the product shows. A void or an unpaid dish is never credited. */
  private @Nullable Given receiptAfter(Step step, Books now) {
    boolean mayWriteOff = step == Step.CANCEL || (step.isRemoval() && !facts.isOpen());
    if (receipt == null || step == Step.VOID || (mayWriteOff && facts.duePence() > 0)) {
      return null;
    }
    // A credit note rounds its tax against the order as it is then, even if no receipt lists that.
    boolean hasOrderChanged =
        facts.isOpen() && !taxOf(now.found().order()).equals(taxOf(books.found().order()));
    boolean isNew = hasOrderChanged || !now.receipt().vat().equals(books.receipt().vat());
    return new Given(now.receipt(), isNew ? books.notes().size() : receipt.notesBefore());
  }

  private static List<VatShare> taxOf(Order order) {
    return VatShare.of(order.breakdown());
  }

  private Story unchanged(String longer, @Nullable String brokenRule) {
    List<Difference> found =
        brokenRule == null ? List.of() : List.of(new Difference(brokenRule, "by the product"));
    return new Story(longer, facts, replica, books, receipt, found);
  }
}
