package grapevine.serve;

import static grapevine.ordering.grants.AccessKind.CLUSTER_KEY;
import static grapevine.ordering.grants.AccessKind.CONFIRMATION_LINK;
import static grapevine.ordering.grants.AccessKind.CONNECTION;
import static grapevine.ordering.grants.AccessKind.EMAIL_ADDRESS;
import static grapevine.ordering.grants.AccessKind.GUEST;
import static grapevine.ordering.grants.AccessKind.INVITATION;
import static grapevine.ordering.grants.AccessKind.JOIN_CODE;
import static grapevine.ordering.grants.AccessKind.OPERATOR;
import static grapevine.ordering.grants.AccessKind.ORDER_LINK;
import static grapevine.ordering.grants.AccessKind.PIN;
import static grapevine.ordering.grants.AccessKind.PUSH_SUBSCRIPTION;
import static grapevine.ordering.grants.AccessKind.RESET_LINK;
import static grapevine.ordering.grants.AccessKind.SESSION;
import static grapevine.ordering.grants.AccessKind.STAFF;
import static grapevine.ordering.grants.AccessKind.TABLET;
import static grapevine.ordering.grants.AccessKind.UNSUBSCRIBE_LINK;
import static grapevine.ordering.grants.AccessKind.WEBHOOK;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import grapevine.common.security.KeyPurpose;
import grapevine.ordering.OperationType;
import grapevine.ordering.OperationTypes;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.GrantsAccess;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.outbox.Task;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Whoever adds a credential, or a way to send data out, has to name its row of the table of access
 * here. If no row fits, add one to {@link AccessKind} and to docs/access.md. {@link
 * AccessTableTest} then needs a probe for it.
 */
@NullMarked
class AccessKindsTest {
  private static final Pattern SECRET_FIELD =
      Pattern.compile("(?i).*(secret|session|password|credential|token|apiKey|privateKey)");

  @Test
  void the_code_has_the_table_of_the_manual() throws IOException {
    var table = DocumentedAccess.table();

    assertThat(table.keySet()).containsExactly(AccessKind.values());
    table.forEach(
        (kind, row) ->
            row.forEach(
                (ending, outcome) ->
                    assertThat(kind.after(ending)).as("%s, %s", kind, ending).isEqualTo(outcome)));
  }

  @Test
  void every_security_scheme_has_a_row() throws IOException {
    requireRows(
        contract().at("/components/securitySchemes").propertyStream().map(Map.Entry::getKey),
        Map.of(
            "guest", GUEST,
            "session", SESSION,
            "clusterCredential", CLUSTER_KEY,
            "metricsCredential", CLUSTER_KEY));
  }

  @Test
  void every_operation_that_returns_a_secret_has_a_row() throws IOException {
    JsonNode contract = contract();
    requireRows(
        contract
            .path("paths")
            .valueStream()
            .flatMap(JsonNode::valueStream)
            .filter(operation -> returnsSecret(operation, contract))
            .map(operation -> operation.path("operationId").asText()),
        Map.ofEntries(
            Map.entry("logIn", SESSION),
            Map.entry("renewSession", SESSION),
            Map.entry("changePassword", SESSION),
            Map.entry("logOutEverywhere", SESSION),
            Map.entry("enrolSecondFactor", SESSION),
            Map.entry("redeemOneTimeLink", SESSION),
            // These two give no session, but share their schema with the one above.
            Map.entry("lookUpOneTimeLink", INVITATION),
            Map.entry("listInvitations", INVITATION),
            Map.entry("createSecondFactorSecret", AccessKind.SECOND_FACTOR),
            Map.entry("pairTablet", TABLET),
            Map.entry("createOneTimeLink", INVITATION),
            Map.entry("createWebhook", WEBHOOK),
            Map.entry("listWebhooks", WEBHOOK),
            Map.entry("updateWebhook", WEBHOOK),
            Map.entry("deleteWebhook", WEBHOOK)));
  }

  @Test
  void every_derived_key_has_a_row() {
    requireRows(
        Stream.of(KeyPurpose.values()),
        Map.of(
            KeyPurpose.AUTHORITY, CLUSTER_KEY,
            KeyPurpose.INVITATION, CLUSTER_KEY,
            KeyPurpose.ACME_ACCOUNT, CLUSTER_KEY,
            KeyPurpose.TOKEN, CLUSTER_KEY,
            KeyPurpose.MACHINE_INVITATION, JOIN_CODE,
            KeyPurpose.SESSION, SESSION,
            KeyPurpose.GUEST_SIGNATURE, GUEST,
            KeyPurpose.GUEST_OF_KEY, GUEST));
  }

  @Test
  void every_link_has_a_row() {
    requireRows(
        Stream.of(OneTimeLink.Purpose.values()),
        Map.of(
            OneTimeLink.Purpose.SET_UP, INVITATION,
            OneTimeLink.Purpose.OPERATOR, INVITATION,
            OneTimeLink.Purpose.OWNER, INVITATION,
            OneTimeLink.Purpose.STAFF, INVITATION,
            OneTimeLink.Purpose.RESET, RESET_LINK));
    requireRows(
        Stream.of(MailTokensAndHashes.class.getMethods())
            .map(Method::getName)
            .filter(name -> name.endsWith("Secret") && !name.startsWith("is")),
        Map.of(
            "resetSecret", RESET_LINK,
            "orderSecret", ORDER_LINK,
            "confirmSecret", CONFIRMATION_LINK,
            "stopSecret", UNSUBSCRIBE_LINK));
  }

  @Test
  void every_task_that_calls_outside_has_a_row() {
    requireRows(
        Stream.of(Task.Kind.values()),
        Map.of(
            Task.Kind.PAYMENT, CONNECTION,
            Task.Kind.RECONCILIATION, CONNECTION,
            Task.Kind.WEBHOOK, WEBHOOK,
            Task.Kind.MAIL, EMAIL_ADDRESS,
            Task.Kind.PUSH, PUSH_SUBSCRIPTION));
  }

  @Test
  void every_update_that_grants_access_has_a_row() {
    requireRows(
        OperationTypes.ALL.stream()
            .filter(type -> GrantsAccess.class.isAssignableFrom(type.type()))
            .map(OperationType::name),
        Map.of(
            "create-account", OPERATOR,
            "issue-link", INVITATION,
            "set-job", STAFF,
            "give-restaurant", AccessKind.OWNER,
            "pair-tablet", TABLET,
            "set-pin", PIN,
            "add-webhook", WEBHOOK));
  }

  private static <T> void requireRows(Stream<T> found, Map<T, AccessKind> rows) {
    assertThat(found.toList()).containsExactlyInAnyOrderElementsOf(rows.keySet());
  }

  private static JsonNode contract() throws IOException {
    return new YAMLMapper().readTree(Path.of("../docs/openapi.yaml").toFile());
  }

  private static boolean returnsSecret(JsonNode operation, JsonNode contract) {
    return operation
        .path("responses")
        .propertyStream()
        .filter(response -> response.getKey().startsWith("2"))
        .anyMatch(response -> hasSecret(response.getValue(), contract, new HashSet<>()));
  }

  /** Whether a field at any depth is a text with the name of a secret. */
  private static boolean hasSecret(JsonNode node, JsonNode contract, Set<String> followed) {
    String reference = node.path("$ref").asText();
    if (!reference.isEmpty() && followed.add(reference)) {
      return hasSecret(contract.at(reference.substring(1)), contract, followed);
    }
    return node.path("properties")
            .propertyStream()
            .filter(field -> !field.getValue().path("type").asText().equals("boolean"))
            .anyMatch(field -> SECRET_FIELD.matcher(field.getKey()).matches())
        || node.valueStream().anyMatch(child -> hasSecret(child, contract, followed));
  }
}
