package grapevine.ordering.stories;

import grapevine.common.region.Translator;
import grapevine.ordering.TaxAmount;
import grapevine.ordering.TaxRate;
import grapevine.ordering.books.Balance;
import grapevine.ordering.books.ReportedPaymentMethod;
import grapevine.ordering.orders.IssuedReceipt;
import grapevine.ordering.orders.OrderReader;
import grapevine.ordering.orders.Refundable;
import grapevine.ordering.orders.VatShare;
import grapevine.ordering.stories.Money.Place;
import grapevine.ordering.takings.CreditNote;
import grapevine.ordering.takings.LedgerAmounts;
import grapevine.ordering.takings.LedgerEntry;
import grapevine.ordering.takings.OrderLedger;
import grapevine.ordering.takings.Receipt;
import grapevine.ordering.takings.ReceiptReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the product shows of an order's money, and how that differs from the facts. */
@NullMarked
record Books(
    OrderReader.Found found,
    Refundable refundable,
    List<LedgerEntry> entries,
    LedgerAmounts takings,
    Receipt receipt,
    List<CreditNote> notes,
    long stripePence) {

  private static final Translator ENGLISH = Translator.english(StoryShop.REGION);
  private static final List<Integer> VAT_PERCENTS = List.of(9, 21);

  /** A broken rule. */
  record Difference(String rule, String detail) {}

  static Books of(StoryReplica replica) {
    OrderReader.Found found = replica.orderWithNotes();
    OrderLedger ledger = new OrderLedger(found.account(), StoryShop.REGION.zone());
    List<LedgerEntry> entries = ledger.entries();
    LedgerAmounts.Sum takings = new LedgerAmounts.Sum();
    entries.forEach(entry -> takings.add(entry.amounts(), 1));
    return replica.newest(
        state -> {
          ReceiptReader receipts = replica.receipts(state);
          Receipt receipt = receipts.of(found, ENGLISH);
          return new Books(
              found,
              found.account().refundable(),
              entries,
              takings.amounts(),
              receipt,
              receipts.creditNotes(found, receipt),
              replica.stripePence());
        });
  }

  List<Difference> against(Facts facts) {
    List<Difference> all = new ArrayList<>();
    Money money = facts.money();
    Balance balance = found.order().balance();
    long soldPence = facts.isSold() ? facts.pricePence() : 0;
    same(all, "till", held(ReportedPaymentMethod.CASH, false), money.at(Place.TILL));
    same(all, "driver", held(ReportedPaymentMethod.CASH, true), money.at(Place.DRIVER));
    same(all, "terminal", held(ReportedPaymentMethod.CARD_AT_DOOR), money.at(Place.TERMINAL));
    same(all, "online", held(ReportedPaymentMethod.ONLINE), money.at(Place.STRIPE));
    same(all, "at Stripe", stripePence, money.at(Place.STRIPE));
    same(
        all,
        "no method",
        held(ReportedPaymentMethod.AT_DOOR),
        money.at(Place.UNKNOWN) + money.at(Place.BANK));
    same(all, "sold", takings.grossPence() - roundingPence(), soldPence);
    same(all, "rounding", roundingPence(), money.roundingPence());
    same(all, "due", balance.duePence(), facts.duePence());
    same(all, "owed", balance.owedPence(), money.owedPence());
    same(all, "refundable", balance.refundablePence(), money.refundablePence());
    // The docs leave open whether this is shown in whole coins.
    long slack = facts.overpaidPence() == 0 ? 0 : money.coinPence() - 1;
    long overpaid = facts.overpaidPence();
    if (overpaid > 0 && overpaid == money.keptPence()) {
      same(all, "overpaid", balance.overpaidPence(), money.refundablePence());
    } else {
      between(all, "overpaid", balance.overpaidPence(), overpaid - slack, overpaid + slack);
    }
    if (facts.start().taxing() == Taxing.INCLUDED) {
      checkRates(all, facts, soldPence);
    } else {
      checkAddedTaxes(all, facts, soldPence);
    }
    long tip = soldPence == 0 ? 0 : facts.food().tipPence();
    between(all, "tip", takings.tipPence(), Math.max(0, tip - facts.food().goodwillPence()), tip);
    same(all, "sold without a rate", takings.unratedSalesPence(), 0);
    boolean isDone = facts.stage() == Facts.Stage.HANDED_OVER && facts.duePence() == 0;
    if (isDone && receipt.receiptNumber() == null) {
      all.add(new Difference("a paid sale has no receipt", receipt.notes().toString()));
    }
    return all;
  }

  /** Entries, receipts and credit notes are only ever added. */
  List<Difference> since(Books before) {
    List<Difference> all = new ArrayList<>();
    for (LedgerEntry entry : before.entries) {
      if (!entries.contains(entry)) {
        all.add(new Difference("an entry has changed", entry.toString()));
      }
    }
    if (entries.stream().map(LedgerEntry::id).distinct().count() < entries.size()) {
      all.add(new Difference("two entries have one id", entries.toString()));
    }
    all.addAll(notesSince(before));
    List<IssuedReceipt> issued = before.found.account().receipts();
    if (!found.account().receipts().stream().limit(issued.size()).toList().equals(issued)) {
      all.add(new Difference("a receipt has changed", issued.toString()));
    }
    return all;
  }

  List<Difference> notesSince(Books before) {
    List<CreditNote> now = notes.stream().map(Books::withoutState).toList();
    return before.notes.stream()
        .filter(note -> !now.contains(withoutState(note)))
        .map(note -> new Difference("a credit note has changed", note.toString()))
        .toList();
  }

  /**
   * Once all is repaid, the receipt less its credit notes equals the takings. Its VAT can be a cent
   * off for each note that is older than the receipt, because each paper rounds its own. Added tax
   * is exact.
   */
  List<Difference> againstReceipt(Receipt given, int olderNotes) {
    List<Difference> all = new ArrayList<>();
    if (given.addedTax() != null) {
      Stream<TaxAmount> credited =
          notes.stream().flatMap(note -> note.taxes().stream()).map(it -> it.times(-1));
      List<TaxAmount> left =
          TaxAmount.sums(Stream.concat(given.addedTax().taxes().stream(), credited));
      return left.equals(takings.taxes())
          ? all
          : List.of(
              new Difference(
                  "added tax of receipt less notes", left + " instead of " + takings.taxes()));
    }
    for (int percent : VAT_PERCENTS) {
      TaxRate rate = StoryShop.rate(percent);
      long gross = 0;
      long tax = 0;
      for (VatShare share : given.vat()) {
        gross += rate.equals(share.percent()) ? share.grossPence() : 0;
        tax += rate.equals(share.percent()) ? share.vatPence() : 0;
      }
      for (CreditNote note : notes) {
        gross -= at(note.rates(), percent).grossPence();
        tax -= at(note.rates(), percent).taxPence();
      }
      same(all, "receipt less notes", gross, at(takings.rates(), percent).grossPence());
      long booked = at(takings.rates(), percent).taxPence();
      between(all, "VAT of receipt less notes", tax, booked - olderNotes, booked + olderNotes);
    }
    return all;
  }

  /** The docs fix a rate's sales exactly, apart from goodwill and a fee without a rate. */
  private void checkRates(List<Difference> all, Facts facts, long soldPence) {
    Food food = facts.food();
    long ratedFee = facts.start().hasFeeRate() ? food.feePence() : 0;
    for (int percent : VAT_PERCENTS) {
      LedgerAmounts.Rate sold = at(takings.rates(), percent);
      long full =
          food.chargedPence(dish -> dish.vatPercent == percent) + (percent == 21 ? ratedFee : 0);
      long least = soldPence == 0 ? 0 : Math.max(0, full - food.goodwillPence());
      long most = soldPence == 0 ? 0 : full + food.feePence() - ratedFee;
      between(all, "sold at " + percent + " %", sold.grossPence(), least, most);
      long tax = Math.round(sold.grossPence() * percent / (100.0 + percent));
      same(all, "VAT at " + percent + " %", sold.taxPence(), tax);
    }
  }

  /** A refund returns its share of each tax, so each can leave a cent more or less. */
  private void checkAddedTaxes(List<Difference> all, Facts facts, long soldPence) {
    Food food = facts.food();
    Taxing taxing = facts.start().taxing();
    long slack = notes.stream().filter(note -> note.totalPence() != 0).count();
    for (Taxing.Added tax : taxing.all()) {
      TaxAmount sold = at(takings.taxes(), tax);
      long refunded = food.refundedPence(dish -> taxing.on(dish).contains(tax));
      long full = soldPence == 0 ? 0 : food.taxablePence(tax) - refunded;
      between(
          all,
          "taxed by " + tax,
          sold.netPence(),
          Math.max(0, full - food.goodwillPence() - slack),
          full + slack);
      long due = tax.on(sold.netPence());
      between(
          all,
          tax.name(),
          sold.taxPence(),
          Math.max(0, due - slack),
          soldPence == 0 ? 0 : due + slack);
    }
    same(all, "all tax is added", TaxAmount.totalPence(takings.taxes()), takings.taxPence());
  }

  private static TaxAmount at(List<TaxAmount> taxes, Taxing.Added tax) {
    return taxes.stream()
        .filter(it -> it.tax().equals(StoryShop.tax(tax)))
        .findFirst()
        .orElse(TaxAmount.of(StoryShop.tax(tax), 0, 0));
  }

  private long roundingPence() {
    return takings.unratedPence() - takings.unratedSalesPence();
  }

  private long held(ReportedPaymentMethod way) {
    return held(way, false) + held(way, true);
  }

  private long held(ReportedPaymentMethod way, boolean byDriver) {
    long pence = 0;
    for (LedgerAmounts.Paid paid : takings.payments()) {
      pence += paid.way() == way && (paid.driverId() != null) == byDriver ? paid.pence() : 0;
    }
    return pence;
  }

  private static LedgerAmounts.Rate at(List<LedgerAmounts.Rate> rates, int percent) {
    TaxRate rate = StoryShop.rate(percent);
    return rates.stream()
        .filter(it -> it.rate().equals(rate))
        .findFirst()
        .orElse(new LedgerAmounts.Rate(rate, 0, 0, 0));
  }

  private static CreditNote withoutState(CreditNote it) {
    return new CreditNote(
        it.number(),
        it.orderId(),
        it.refundId(),
        null,
        it.reverses(),
        it.at(),
        it.day(),
        it.reason(),
        it.seller(),
        it.lines(),
        it.totalPence(),
        it.taxPence(),
        it.rates(),
        it.unratedPence(),
        it.tipPence(),
        it.overpaidPence(),
        it.roundingPence(),
        it.taxes());
  }

  private static void same(List<Difference> all, String rule, long shown, long right) {
    between(all, rule, shown, right, right);
  }

  private static void between(
      List<Difference> all, String rule, long shown, long least, long most) {
    if (shown < least || shown > most) {
      String right = least == most ? String.valueOf(least) : least + " to " + most;
      all.add(new Difference(rule, shown + " instead of " + right));
    }
  }
}
