package grapevine.frontend.fake;

import static grapevine.frontend.fake.Shop.done;

import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.StaffRole;

/** A new cluster without the demo, which has an operator, and one restaurant with one dish. */
public final class Takeaway {
  public static final String STREET = "1 Stockton Road";
  public static final String PHONE = "07700 900123";

  private final RunningFrontEnd frontEnd;
  private final Shop shop;
  private final String dish;

  public Takeaway(RunningFrontEnd frontEnd) {
    this.frontEnd = frontEnd;
    frontEnd.cluster().dropDemo();
    frontEnd.cluster().beginEmpty();
    frontEnd.cluster().reportAllChanges();
    shop = new Shop(frontEnd);
    dish = shop.addDish("Pies", "Leek pie", 2000);
  }

  public String id() {
    return shop.id();
  }

  public String path() {
    return "/v1/restaurants/" + id();
  }

  public Person owner() {
    return Person.account(frontEnd, "owner", Role.RESTAURANT);
  }

  public Person operator() {
    return Person.account(frontEnd, "boss", Role.OPERATOR);
  }

  /** A courier whom the operator has approved. */
  public Person courier(String name) {
    Person courier = Person.account(frontEnd, name, Role.COURIER);
    done(operator().put("/v1/accounts/" + name + "/approval", "{'approved':true}"));
    return courier;
  }

  /** The secret of the owner's invitation. */
  public String invite(StaffRole job) {
    String wanted = "{'purpose':'STAFF','restaurantId':'%s','job':'%s'}".formatted(id(), job);
    return done(owner().post("/v1/links", wanted)).path("secret").asText();
  }

  /** Somebody who has joined by a link. */
  public Person hire(String name, StaffRole job) {
    Person hired =
        Person.account(frontEnd, name, job == StaffRole.DRIVER ? Role.COURIER : Role.CUSTOMER);
    done(hired.post("/v1/links/use", "{'secret':'" + invite(job) + "'}"));
    return hired;
  }

  /** The body of an order for a delivery. Its dish has a note. */
  public String order(String moreFields) {
    return ("{'restaurantId':'%s','service':'DELIVERY','postcode':'DH1 3LE','tipPence':150,"
            + "'lines':[{'itemId':'%s','quantity':1,'note':'No leeks'}],"
            + "'deliverTo':{'name':'Ada','line1':'%s','phone':'%s'}%s}")
        .formatted(id(), dish, STREET, PHONE, moreFields);
  }

  /** Returns the id of an order with a note for the kitchen and one for the door. */
  public String place(Person customer) {
    return done(customer.post("/v1/orders", order(",'note':'Well done','doorNote':'Gate 4711'")))
        .path("id")
        .asText();
  }

  /** The same, by a new guest, and accepted. */
  public String accepted() {
    String id = place(Person.guest(frontEnd));
    owner().work(id, "accept");
    return id;
  }
}
