package grapevine.frontend.api.takings;

import static grapevine.frontend.fake.Shop.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import grapevine.frontend.fake.HttpAnswer;
import grapevine.frontend.fake.Person;
import grapevine.frontend.fake.RunningFrontEnd;
import grapevine.frontend.fake.Shop;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.takings.HandInCash;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The files for an accountant. A pie has 20% VAT, a salad 0%, soup 13.5%, and a bag no rate. */
class AccountingExportApiTest {
  private static final String MONDAY = "2027-01-11";
  private static final String WEEK = "?from=" + MONDAY + "&to=2027-01-17";
  private static final String ACCOUNTS = "&salesAccount=Sales&vatAccount=VAT&cashAccount=Cash";

  @RegisterExtension final RunningFrontEnd frontEnd = new RunningFrontEnd();

  private Shop shop;
  private String pie;
  private String salad;
  private String soup;
  private String bag;

  @BeforeEach
  void open() {
    frontEnd.cluster().raiseLevel();
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd);
    shop.setClock(MONDAY + "T18:00:00Z");
    pie = shop.addDish("Hot", "Pie", 1200);
    salad = shop.addDish("Cold", "Salad", 310);
    soup = shop.addDish("Warm", "Soup", 1135);
    bag = shop.addDish("Other", "Bag", 30);
    shop.put(
        "/vat",
        "{'number':'123456789','address':'1 Elvet','rates':[{'of':'HEADING','which':'Hot','percent':20},"
            + "{'of':'HEADING','which':'Cold','percent':0},{'of':'HEADING','which':'Warm','percent':13.5}]}");
    shop.put("/payments", "{'methods':['CASH']}");
    shop.put("/terms", "{'minimumOrderPence':0,'bands':[{'minimumAmountPence':0,'feePence':0}]}");
  }

  @Test
  void days_and_entries_have_gross_net_and_vat_for_each_rate_and_none_without_a_rate()
      throws IOException {
    refundOnFriday(
        completed(shop.basket(pie, salad, bag).put("tipPence", 50)),
        "'lines':[{'line':0,'quantity':1}]");

    assertThat(owner().download(path("/takings/export" + WEEK)).lines())
        .containsExactly(
            "\uFEFFDay,Currency,Part,VAT rate,Gross,Net,VAT,Payment method,Paid,Added tax name,Added tax rate,Taxable,Added tax,Expected in till,Counted in till,Till difference",
            "2027-01-11,GBP,RATED,20,12.00,10.00,2.00,,,,,,,,,",
            "2027-01-11,GBP,RATED,0,3.10,3.10,0.00,,,,,,,,,",
            "2027-01-11,GBP,UNRATED,,0.30,,,,,,,,,,,",
            "2027-01-11,GBP,TIP,,0.50,0.50,0.00,,,,,,,,,",
            "2027-01-11,GBP,PAYMENT,,,,,CASH,15.90,,,,,,,",
            "2027-01-15,GBP,RATED,20,-12.00,-10.00,-2.00,,,,,,,,,",
            "2027-01-15,GBP,PAYMENT,,,,,CASH,-12.00,,,,,,,");
    assertThat(
            cells(
                "/ledger/export?from=2027-01-01&to=2027-12-31",
                "Time (London)",
                "Kind",
                "Gross",
                "VAT",
                "Paid"))
        .containsExactly(
            "2027-01-11 18:00|SALE|12.00|2.00|",
            "2027-01-11 18:00|SALE|3.10|0.00|",
            "2027-01-11 18:00|SALE|0.30||",
            "2027-01-11 18:00|SALE|0.50|0.00|",
            "2027-01-11 18:00|PAYMENT|||15.90",
            "2027-01-15 12:00|REFUND|-12.00|-2.00|",
            "2027-01-15 12:00|REFUND|||-12.00");
  }

  @Test
  void the_files_of_days_have_what_the_till_was_short_or_over() throws IOException {
    completed(shop.basket(pie));
    done(owner().post(path("/cash-ups"), "{'day':'" + MONDAY + "','countedCashPence':1150}"));
    shop.setClock("2027-01-13T18:00:00Z");
    done(owner().post(path("/cash-ups"), "{'day':'2027-01-12','countedCashPence':20}"));
    done(owner().post(path("/cash-ups"), "{'day':'2027-01-13'}"));

    assertThat(
            cells(
                "/takings/export" + WEEK,
                "Day",
                "Part",
                "Expected in till",
                "Counted in till",
                "Till difference"))
        .filteredOn(row -> row.contains("CASH_UP"))
        .containsExactly(
            "2027-01-11|CASH_UP|12.00|11.50|-0.50", "2027-01-12|CASH_UP|0.00|0.20|0.20");
    assertThat(
            cells(
                "/takings/xero" + WEEK + "&differencesAccount=860",
                "*AccountCode",
                "*UnitAmount",
                "TaxAmount"))
        .containsExactly("200|12.00|2.00", "860|-0.50|0.00", "860|0.20|0.00");
    String journals = "/takings/quickbooks" + WEEK + ACCOUNTS;
    assertThat(cells(journals + "&differencesAccount=Short", "*AccountName", "*Debits", "*Credits"))
        .containsExactly(
            "Cash|12.00|",
            "Sales||10.00",
            "VAT||2.00",
            "Cash||0.50",
            "Short|0.50|",
            "Cash|0.20|",
            "Short||0.20");
    assertThat(cells(journals, "*AccountName")).containsExactly("Cash", "Sales", "VAT");
  }

  @Test
  void a_refund_has_the_number_of_its_credit_note() throws IOException {
    String id = completed(shop.basket(pie));
    refundOnFriday(id, "'pence':100");

    String number =
        done(owner().get("/v1/orders/" + id + "/credit-notes")).at("/items/0/number").asText();
    assertThat(cells("/ledger/export" + WEEK, "Kind", "Credit note"))
        .containsExactly("SALE|", "PAYMENT|", "REFUND|" + number, "REFUND|" + number);
  }

  @Test
  void a_sale_that_a_voucher_pays_in_full_has_a_row() throws IOException {
    shop.issueVoucher("FREE", 310, 1, 1);
    completed(shop.basket(salad).put("voucher", "FREE"));

    assertThat(cells("/ledger/export", "Kind", "Part", "Gross"))
        .containsExactly("SALE|NOTHING|0.00");
  }

  @Test
  void cash_that_is_handed_in_moves_from_the_driver_to_the_till() throws IOException {
    String id = place(shop.basket(pie).put("service", "DELIVERY"));
    shop.work(id, "accept", "prepare", "ready");
    Person.account(frontEnd, "cat", Role.COURIER).work(id, "claim", "pick-up", "deliver");
    done(owner().post(path("/hand-ins"), "{'driverId':'cat','pence':1260}"));

    assertThat(cells("/ledger/export", "Kind", "Driver", "Paid"))
        .contains("PAYMENT|cat|12.60", "CASH_HANDED_IN||12.60", "CASH_HANDED_IN|cat|-12.60");
  }

  @Test
  void a_name_like_a_formula_stays_text_beside_a_negative_number() throws IOException {
    refundOnFriday(completed(shop.basket(pie)), "'pence':100");

    assertThat(cells("/takings/xero?contact=-1", "*ContactName", "*UnitAmount"))
        .containsExactly("'-1|-1.00");
  }

  @Test
  void an_order_has_its_currency_and_vat_but_no_dish_that_was_taken_off() throws IOException {
    String id = place(shop.basket(pie, soup, salad));
    shop.work(id, "accept");
    done(owner().post("/v1/orders/" + id + "/shorten", "{'lines':[{'line':1,'quantity':0}]}"));
    completed(shop.basket(bag));

    assertThat(
            cells(
                "/orders/export",
                "Dishes",
                "Currency",
                "VAT before refunds (\u00a3)",
                "No stated rate (\u00a3)",
                "VAT by rate before refunds"))
        .containsExactlyInAnyOrder(
            "1 x Pie, 1 x Salad|GBP|2.00|0.00|"
                + "20%: 12.00 gross, 10.00 net, 2.00 VAT; 0%: 3.10 gross, 3.10 net, 0.00 VAT",
            "1 x Bag|GBP||0.30|");
  }

  @Test
  void xero_gets_one_invoice_a_day_which_is_negative_on_a_day_of_refunds() throws IOException {
    refundOnFriday(completed(shop.basket(pie, salad)), "'lines':[{'line':0,'quantity':1}]");

    assertThat(owner().download(path("/takings/xero" + WEEK)))
        .startsWith("*ContactName,EmailAddress,");
    assertThat(
            cells(
                "/takings/xero" + WEEK,
                "*InvoiceNumber",
                "*InvoiceDate",
                "*UnitAmount",
                "*AccountCode",
                "*TaxType",
                "TaxAmount"))
        .containsExactly(
            "GV-20270111|11/01/2027|12.00|200|20% (VAT on Income)|2.00",
            "GV-20270111|11/01/2027|3.10|200|Zero Rated Income|0.00",
            "GV-20270115|15/01/2027|-12.00|200|20% (VAT on Income)|-2.00");
  }

  @Test
  void xero_gets_no_rate_or_account_that_nobody_has_stated() throws IOException {
    completed(shop.basket(soup, bag).put("tipPence", 50));
    String file = "/takings/xero" + WEEK;

    assertThat(refusal(file)).contains("taxRate=13.5=NAME", "unratedTaxRate", "tipsAccount");
    for (String wrong : List.of("13.5", "13.5%3D", "101%3DHigh", "13.55555%3DOdd", "Low%3D5")) {
      assertThat(refusal(file + "&taxRate=" + wrong)).contains("like 13.5=Reduced rate");
    }
    String stated =
        "&taxRate=13,5+%25+%3D+Reduced&unratedTaxRate=No+VAT&tipsAccount=825&salesAccount=4000&prefix=OAK";
    assertThat(
            cells(
                file + stated,
                "*InvoiceNumber",
                "*UnitAmount",
                "*AccountCode",
                "*TaxType",
                "TaxAmount"))
        .containsExactly(
            "OAK20270111|11.35|4000|Reduced|1.35",
            "OAK20270111|0.30|4000|No VAT|",
            "OAK20270111|0.50|825|No VAT|0.00");
  }

  @Test
  @Tag("slow")
  void a_period_that_is_too_long_for_a_program_is_refused_with_the_day_at_which_to_split_it()
      throws IOException {
    for (int day = 0; day < 125; day++) {
      shop.setClock(LocalDate.parse(MONDAY).plusDays(day) + "T18:00:00Z");
      completed(shop.basket(pie, salad, soup, bag).put("tipPence", 50));
    }
    String file =
        "/takings/xero?taxRate=13.5%3DLow&unratedTaxRate=None&tipsAccount=825&from=" + MONDAY;

    assertThat(refusal(file + "&to=2027-12-31"))
        .contains("500 rows", "up to 2027-04-19", "from 2027-04-20");
    assertThat(owner().rows(path(file + "&to=2027-04-19"))).hasSize(495);
    assertThat(owner().rows(path("/ledger/export?from=" + MONDAY + "&to=2027-12-31"))).hasSize(750);

    String journals = "/takings/quickbooks?tipsAccount=Tips" + ACCOUNTS + "&from=" + MONDAY;
    assertThat(refusal(journals + "&to=2027-12-31"))
        .contains("1000 rows", "up to 2027-05-14", "from 2027-05-15");
    assertThat(owner().rows(path(journals + "&to=2027-05-14"))).hasSize(992);
  }

  @Test
  @Tag("slow")
  void a_period_with_more_than_50_000_entries_is_refused_and_a_part_of_it_is_not()
      throws IOException {
    for (int entry = 0; entry < 50_000; entry++) {
      frontEnd.cluster().make(new HandInCash(shop.id(), "cat", 1, "owner", frontEnd.nowMillis()));
    }
    shop.setClock("2027-01-12T12:00:00Z");
    frontEnd.cluster().make(new HandInCash(shop.id(), "cat", 1, "owner", frontEnd.nowMillis()));

    assertThat(refusal("/ledger/export" + WEEK)).contains("50000 ledger entries", "fewer days");
    assertThat(cells("/ledger/export", "Kind")).containsOnly("CASH_HANDED_IN");
  }

  @Test
  void quickbooks_gets_journal_entries_that_balance_without_negative_amounts() throws IOException {
    String id = completed(shop.basket(pie, salad));
    shop.setClock("2027-01-12T12:00:00Z");
    done(
        Person.account(frontEnd, "boss", Role.OPERATOR)
            .post("/v1/orders/" + id + "/cancel", "{'reason':'Wrong'}"));
    refundOnFriday(id, "'pence':1510");
    String file = "/takings/quickbooks" + WEEK;

    assertThat(refusal(file))
        .contains("cashAccount", "salesAccount", "vatAccount", "outstandingAccount")
        .doesNotContain("tipsAccount", "onlineAccount");
    assertThat(
            owner().download(path(file + ACCOUNTS + "&outstandingAccount=Debts:Refunds")).lines())
        .containsExactly(
            "*JournalNo,*JournalDate,*AccountName,*Debits,*Credits,Description,Currency",
            "GV-20270111,11/01/2027,Cash,15.10,,Takings: cash,GBP",
            "GV-20270111,11/01/2027,Sales,,10.00,Takings: net sales at 20%,GBP",
            "GV-20270111,11/01/2027,VAT,,2.00,Takings: VAT at 20%,GBP",
            "GV-20270111,11/01/2027,Sales,,3.10,Takings: net sales at 0%,GBP",
            "GV-20270112,12/01/2027,Debts:Refunds,,15.10,\"Takings: money that is disputed, unpaid or owed to customers\",GBP",
            "GV-20270112,12/01/2027,Sales,10.00,,Takings: net sales at 20%,GBP",
            "GV-20270112,12/01/2027,VAT,2.00,,Takings: VAT at 20%,GBP",
            "GV-20270112,12/01/2027,Sales,3.10,,Takings: net sales at 0%,GBP",
            "GV-20270115,15/01/2027,Cash,,15.10,Takings: cash,GBP",
            "GV-20270115,15/01/2027,Debts:Refunds,15.10,,\"Takings: money that is disputed, unpaid or owed to customers\",GBP");
  }

  /** A new session each time, because tests move the clock by days. */
  private Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  private String path(String file) {
    return "/v1/restaurants/" + shop.id() + file;
  }

  private String place(ObjectNode basket) {
    return done(shop.order("ann", basket.put("paymentMethod", "CASH"))).path("id").asText();
  }

  private String completed(ObjectNode basket) {
    String id = place(basket);
    shop.work(id, "accept", "prepare", "ready", "collect");
    return id;
  }

  private void refundOnFriday(String id, String fields) {
    shop.setClock("2027-01-15T12:00:00Z");
    done(owner().post("/v1/orders/" + id + "/refunds", "{'reason':'Cold'," + fields + "}"));
  }

  private String refusal(String file) {
    HttpAnswer refused = owner().get(path(file));
    assertThat(refused.refusal()).isEqualTo("400 PARAMETER_INVALID");
    return refused.text("detail");
  }

  private List<String> cells(String file, String... headings) throws IOException {
    return owner().rows(path(file)).stream()
        .map(row -> Stream.of(headings).map(row::get).collect(Collectors.joining("|")))
        .toList();
  }
}
