package grapevine.frontend.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.frontend.http.OpenApiRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Checks that the contract itself is consistent. */
class ContractTest {
  private final JsonNode document = Contract.shipped().root().node();

  private static void walk(String pointer, JsonNode node, BiConsumer<String, JsonNode> each) {
    each.accept(pointer, node);
    node.properties()
        .forEach(
            field ->
                walk(
                    pointer + "/" + field.getKey().replace("~", "~0").replace("/", "~1"),
                    field.getValue(),
                    each));
    if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        walk(pointer + "/" + i, node.get(i), each);
      }
    }
  }

  @Test
  void every_reference_is_valid_and_every_component_is_used() {
    TreeSet<String> used = new TreeSet<>();
    walk(
        "",
        document,
        (pointer, node) -> {
          if (node.has("$ref")) {
            String target = node.path("$ref").asText().substring(1);
            assertThat(document.at(target).isMissingNode()).as(pointer + " -> " + target).isFalse();
            used.add(target);
          }
        });
    JsonNode components = document.path("components");
    for (String kind : List.of("parameters", "headers", "responses", "pathItems", "schemas")) {
      components
          .path(kind)
          .fieldNames()
          .forEachRemaining(name -> assertThat(used).contains("/components/" + kind + "/" + name));
    }
  }

  @Test
  void every_object_declares_whether_it_allows_other_fields() {
    List<String> open = new ArrayList<>();
    walk(
        "",
        document.path("components").path("schemas"),
        (pointer, node) -> {
          if (node.path("type").asText().equals("object") && node.has("properties")) {
            if (!node.has("additionalProperties") && !pointer.contains("/then/")) {
              open.add(pointer);
            }
          }
        });
    assertThat(open).isEmpty();
  }

  @Test
  void every_example_matches_its_schema() {
    walk(
        "",
        document,
        (pointer, node) -> {
          if (node.has("example") && node.has("schema")) {
            Part schema = new Part(document, pointer, node).schema();
            assertThat(Contract.shipped().schemas().violations(schema, node.path("example")))
                .as(pointer)
                .isEmpty();
          }
          for (JsonNode example : node.path("examples")) {
            Part schema = new Part(document, pointer, node).schema();
            assertThat(Contract.shipped().schemas().violations(schema, example.path("value")))
                .as(pointer)
                .isEmpty();
          }
        });
    assertThat(document.findValues("example")).hasSizeGreaterThan(10);
  }

  /** This also fails if an operation has no operationId, or two have the same. */
  @Test
  void the_front_end_reads_the_same_routes_as_a_yaml_parser() {
    assertThat(OpenApiRoute.ALL.values())
        .map(route -> route.method() + " " + route.path() + " " + route.roles())
        .containsExactlyInAnyOrderElementsOf(
            Contract.shipped().operations().stream().map(it -> it + " " + it.roles()).toList());
  }

  /** RolesTest checks that it is true. */
  @Test
  void every_operation_says_who_may_call_it() {
    List<String> known = new ArrayList<>();
    document.at("/components/schemas/Role/enum").forEach(role -> known.add(role.asText()));
    known.addAll(
        List.of("anybody", "any-person", "account", "itself", "its-customer", "its-courier"));
    known.addAll(
        List.of(
            "its-owner",
            "its-manager",
            "its-cook",
            "its-driver",
            "its-tablet",
            "approved-courier",
            "ever-approved-courier",
            "stripe"));
    for (Operation operation : Contract.shipped().operations()) {
      assertThat(operation.part().has("x-roles")).as(operation + " has x-roles").isTrue();
      assertThat(known).as(operation.toString()).containsAll(operation.roles());
    }
  }

  /** Without a key, a retry could write twice. */
  @Test
  void every_post_that_writes_requires_a_key() {
    List<String> without =
        Contract.shipped().operations().stream()
            .filter(operation -> operation.method().equals("POST"))
            .filter(operation -> !isKeyRequired(operation))
            .map(Operation::path)
            .toList();
    // An import needs its key unless it is a dry run: see MenuFileApi. Asking Stripe twice is
    // harmless, and so is storing a photo, fetching the kit or asking for a drill twice, or keeping
    // one's address. Logging out everywhere ends the session, so it cannot write twice.
    assertThat(without)
        .containsExactlyInAnyOrder(
            "/v1/quotes",
            "/v1/address-lookups",
            "/v1/telephone-orders/quotes",
            "/v1/telephone-orders/callers",
            "/v1/counter-orders/quotes",
            "/v1/orders/{orderId}/refunds/quotes",
            "/v1/restaurants/{restaurantId}/menu/gloriafood",
            "/v1/hours/reading",
            "/v1/orders/{orderId}/payment/check",
            "/v1/stripe/events",
            "/v1/office/stripe/test",
            "/v1/office/backups/kit",
            "/v1/office/backups/revocation",
            "/v1/office/backups/drill",
            "/v1/sessions",
            "/v1/sessions/others",
            "/v1/email/kept",
            "/v1/second-factor/secrets",
            "/v1/links/look",
            "/v1/mail-links/order",
            "/v1/restaurants/{restaurantId}/photos",
            "/v1/restaurants/{restaurantId}/menu/import");
  }

  private static boolean isKeyRequired(Operation operation) {
    Part key = operation.parameters("header").get("Idempotency-Key");
    return key != null && key.isRequired();
  }

  @Test
  void every_write_can_have_an_unknown_outcome_but_no_read() {
    for (Operation operation : Contract.shipped().operations()) {
      boolean isWrite =
          !operation.method().equals("GET")
              && !List.of(
                      "/v1/quotes",
                      "/v1/address-lookups",
                      "/v1/telephone-orders/quotes",
                      "/v1/telephone-orders/callers",
                      "/v1/counter-orders/quotes",
                      "/v1/orders/{orderId}/refunds/quotes",
                      "/v1/restaurants/{restaurantId}/menu/gloriafood",
                      "/v1/hours/reading",
                      "/v1/second-factor/secrets",
                      "/v1/links/look",
                      "/v1/mail-links/order")
                  .contains(operation.path());

      assertThat(operation.statuses().contains("504")).as(operation.toString()).isEqualTo(isWrite);
    }
  }
}
