package grapevine.client;

import static org.assertj.core.api.Assertions.assertThat;

import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Typed dish options, dates and distances are converted to the right API requests. */
class DishDetailCommandsTest extends ClientTestBase {
  @BeforeEach
  void start() {
    client.becomeGuest();
  }

  /** Words are separated by two blanks, so that they can have one inside. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '~',
      value = {
        "dish  edit  r-1  d-1  --no-allergens  --description  With gravy;menu/items/d-1;"
            + "{'allergens':[],'allergensStated':true,'description':'With gravy'}",
        "dish  edit  r-1  d-1  --option  Size: Small, Large +1.50;menu/items/d-1;"
            + "{'options':[{'name':'Size','min':1,'max':1,'choices':["
            + "{'name':'Small'},{'name':'Large','pricePence':150}]}]}",
        "dish  edit  r-1  d-1  --option  Sauce: Mayo (eggs, mustard), Coke 330ml + \u00a30.50;"
            + "menu/items/d-1;{'options':[{'name':'Sauce','min':1,'max':1,'choices':["
            + "{'name':'Mayo','allergens':['eggs','mustard']},"
            + "{'name':'Coke 330ml','pricePence':50}]}]}",
        "dish  edit  r-1  d-1  --extra  Cheese +0.80 (Vegetarian, milk)  --extra  Chilli (none);"
            + "menu/items/d-1;{'options':[{'name':'Extras','min':0,'choices':["
            + "{'name':'Cheese','pricePence':80,'diet':['vegetarian'],'allergens':['milk']},"
            + "{'name':'Chilli','allergens':[]}]}]}",
        "dish  edit  r-1  d-1  --taxes-like  d-2;menu/items/d-1;{'taxesLike':'d-2'}",
        "dish  edit  r-1  d-1  --tax-percent  13.5;menu/items/d-1;{'taxPercent':13.5}",
        "dish  edit  r-1  d-1  --option  none;menu/items/d-1;{'options':[]}",
        "dish  off  r-1  d-1  --until  tomorrow;menu/items/d-1/availability;"
            + "{'inStock':false,'until':'TOMORROW'}",
        "pause  r-1  tomorrow;pause;{'until':'TOMORROW'}",
        "pause  r-1  --until  Tomorrow;pause;{'until':'TOMORROW'}",
        "terms  r-1  --minimum-pence  9  --fee  0:2  --zone  3km +1.50 min 15;terms;"
            + "{'minimumOrderPence':9,'bands':[{'minimumAmountPence':0,'feePence':2}],"
            + "'zones':[{'fromMetres':3000,'extraFeePence':150,'minimumOrderPence':1500}]}"
      })
  void what_is_typed_becomes_one_change(String command, String path, String body) throws Exception {
    client.respond("{}");
    assertThat(client.runFirst(command.split("  ", -1))).as(client.err).isZero();
    RecordedRequest request = client.first.takeRequest();
    assertThat(request.getMethod() + " " + request.getTarget())
        .isEqualTo("PUT /v1/restaurants/r-1/" + path);
    assertThat(request.getBody().utf8()).isEqualTo(body.replace('\'', '"'));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dish  edit  r-1  d-1  --option  Small, Large +1.50",
        "dish  edit  r-1  d-1  --option  Size: Small, Large 1.50",
        "dish  edit  r-1  d-1  --option  Size: Small, Large +150",
        "dish  edit  r-1  d-1  --option  Size: Small=0",
        "dish  edit  r-1  d-1  --option  Size: ",
        "dish  edit  r-1  d-1  --extra  Cheese (milk",
        "dish  edit  r-1  d-1  --extra  Cheese (cow)",
        "dish  edit  r-1  d-1  --no-allergens  --allergens  milk",
        "hours  r-1  --date  2026-12-25",
        "hours  r-1  --date  25 Dec closed",
        "hours  r-1  --date  2026-12-25 noon",
        "terms  r-1  --zone  3km 1.50",
        "terms  r-1  --zone  far +1.50 min 15",
        "pause  r-1  later",
        "pause  r-1  tomorrow  --for  5m"
      })
  void unclear_text_is_refused_before_anything_is_sent(String command) {
    assertThat(client.runFirst(command.split("  ", -1))).isEqualTo(2);
    assertThat(client.err).contains("--help");
    assertThat(client.err.lines()).hasSize(1);
    assertThat(client.first.getRequestCount()).isZero();
  }

  @Test
  void a_new_date_keeps_the_week_and_the_other_dates() throws Exception {
    String before =
        "{'restaurantId':'r-1','dates':{'2026-12-31':[],'2027-01-01':[]},'lastOrdersMinutes':30,"
            + "'hours':{'mon':[['12:00','14:30']],'tue':[]}}";
    client.respond(before.replace('\'', '"'));
    client.respond(before.replace('\'', '"'));
    String[] command = {
      "hours",
      "r-1",
      "--date",
      "2026-12-26 12:00-16:00",
      "--date",
      "2026-12-25 closed",
      "--date",
      "2027-01-01 usual"
    };
    assertThat(client.runFirst(command)).as(client.err).isZero();
    assertThat(client.first.takeRequest().getMethod()).isEqualTo("GET");
    assertThat(client.nextBody().replace('"', '\''))
        .isEqualTo(
            "{'hours':{'mon':[['12:00','14:30']],'tue':[]},'dates':{'2026-12-25':[],"
                + "'2026-12-26':[['12:00','16:00']],'2026-12-31':[]}}");
    assertThat(client.out).contains("2026-12-31  closed", "Last orders 30 minutes before closing.");
  }

  @Test
  void zones_alone_keep_the_other_terms() throws Exception {
    String terms =
        "{'minimumOrderPence':1500,'bands':[{'minimumAmountPence':0,'feePence':299}],'zones':["
            + "{'fromMetres':3000,'extraFeePence':150,'minimumOrderPence':2000}]}";
    client.respond(terms.replace('\'', '"'));
    client.respond(terms.replace('\'', '"'));
    assertThat(client.runFirst("terms", "r-1", "--zone", "none")).isZero();
    client.first.takeRequest();
    assertThat(client.nextBody().replace('"', '\''))
        .isEqualTo(terms.replaceFirst("'zones':.*", "'zones':[]}"));
    assertThat(client.out).contains("From 3.0 km away: \u00a31.50 more, minimum order \u00a320.00");
  }
}
