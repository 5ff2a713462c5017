package grapevine.serve;

import static grapevine.serve.AccessScene.BOSS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import grapevine.common.security.ClusterKey;
import grapevine.ordering.grants.AccessKind;
import grapevine.ordering.grants.Ending;
import grapevine.ordering.grants.Outcome;
import grapevine.serve.AccessScene.Entry;
import grapevine.serve.Commands.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries every cell of the manual's table of access against a real {@code serve}, with a real
 * restore and a real revocation. Each ending gets its own {@link AccessScene}.
 */
@NullMarked
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AccessTableTest {
  private Map<AccessKind, Map<Ending, Outcome>> table;
  private BackedUpShop shop;
  private Outside outside;
  private Running running;

  @BeforeAll
  void open(@TempDir Path folder) throws Exception {
    table = DocumentedAccess.table();
    outside = new Outside();
    shop = new BackedUpShop(folder);
    running = shop.open();
    Caller key = Caller.withClusterKey(shop);
    key.createAccount(BOSS, "OPERATOR");
    key.createAccount(AccessScene.OWNER, "RESTAURANT");
    Caller boss = Caller.loggedIn(shop, BOSS, Caller.PASSWORD);
    boss.done("PUT /v1/address-exceptions", "{'addresses':['%s']}", outside.webAddress());
    boss.done("POST /v1/webhooks", "{'url':'%s','types':['order.placed']}", outside.url(BOSS));
    outside.becomeMailServer(boss);
  }

  @AfterAll
  void stop() throws Exception {
    shop.close();
    outside.close();
  }

  @ParameterizedTest
  @EnumSource
  void an_ending_does_to_every_kind_of_access_what_the_manual_says(Ending ending) throws Exception {
    Caller boss = Caller.loggedIn(shop, BOSS, Caller.PASSWORD);
    AccessScene scene = new AccessScene(shop, outside, boss, suffixOf(ending));
    Map<AccessKind, Entry> entries = new EnumMap<>(AccessKind.class);
    for (AccessKind kind : AccessKind.values()) {
      Entry entry = scene.make(kind);
      entries.put(kind, entry);
      if (cell(kind, ending) == Outcome.ENDS) {
        requireWorking(entry, kind + " before " + ending);
      }
    }

    Optional<List<JsonNode>> answered = cause(ending, scene);

    for (Map.Entry<AccessKind, Entry> each : entries.entrySet()) {
      AccessKind kind = each.getKey();
      Entry entry = each.getValue();
      String cell = kind + " after " + ending;
      if (cell(kind, ending) == Outcome.ENDS) {
        assertThat(entry.use().call()).as(cell + " works").isFalse();
      } else {
        requireWorking(entry, cell);
      }
      boolean asks = cell(kind, ending) == Outcome.ASKS;
      assertThat(reasons(scene.listed(kind), kind, entry).contains(ending.name()))
          .as(cell + " is listed to check")
          .isEqualTo(asks);
      if (answered.isPresent()) {
        assertThat(reasons(answered.get(), kind, entry).contains(ending.name()))
            .as(cell + " is named in the answer")
            .isEqualTo(asks);
      }
      if (asks) {
        scene.keep(kind, entry.id());
        assertThat(reasons(scene.listed(kind), kind, entry)).as(cell + ", once kept").isEmpty();
      }
    }
    checkFading(ending, entries);
  }

  /** Returns the entries that the answers name. Empty if a command causes the ending. */
  private Optional<List<JsonNode>> cause(Ending ending, AccessScene scene) throws Exception {
    return switch (ending) {
      case NEW_PASSWORD -> Optional.of(scene.changePasswords());
      case LOGOUT_EVERYWHERE -> Optional.of(scene.logOutEverywhere());
      case DISMISSAL -> Optional.of(scene.dismiss());
      case DELETED_ACCOUNT -> Optional.of(scene.deleteAccounts());
      case NEW_OWNER -> Optional.of(scene.changeOwner());
      case RESTORE -> {
        shop.chooseFolder();
        running.kill();
        assertThat(shop.restoreInPlace("")).contains("Settings > Access");
        running = shop.start("shop");
        scene.logInAgain();
        yield Optional.empty();
      }
      case REVOKED_KIT -> {
        assertThat(shop.run(0, "--data shop --revoke-kit")).contains("Settings, Access");
        scene.logInAgain();
        yield Optional.empty();
      }
    };
  }

  /** The key file says when the kit was revoked, so an earlier time in it lets the week pass. */
  private void checkFading(Ending ending, Map<AccessKind, Entry> entries) throws Exception {
    if (entries.keySet().stream().noneMatch(kind -> cell(kind, ending) == Outcome.FADES)) {
      return;
    }
    running.kill();
    Instant revoked = shop.directory().key().revisedAt().orElseThrow();
    String key = Files.readString(shop.directory().keyFile());
    shop.directory()
        .saveKey(key.replace(revoked.toString(), revoked.minus(ClusterKey.GRACE).toString()));
    running = shop.start("shop");
    for (Map.Entry<AccessKind, Entry> each : entries.entrySet()) {
      String cell = each.getKey() + " a week after " + ending;
      if (cell(each.getKey(), ending) == Outcome.FADES) {
        assertThat(each.getValue().use().call()).as(cell + " works").isFalse();
      } else if (cell(each.getKey(), ending) == Outcome.STAYS) {
        requireWorking(each.getValue(), cell);
      }
    }
  }

  private Outcome cell(AccessKind kind, Ending ending) {
    Map<Ending, Outcome> row = Objects.requireNonNull(table.get(kind), kind + " has no row");
    return Objects.requireNonNull(row.get(ending));
  }

  private static void requireWorking(Entry entry, String cell) throws Exception {
    assertThat(entry.use().call()).as(cell + " works").isTrue();
  }

  private static List<String> reasons(List<JsonNode> items, AccessKind kind, Entry entry) {
    return items.stream()
        .filter(item -> item.path("kind").asText().equals(kind.name()))
        .filter(item -> entry.id().isEmpty() || item.path("id").asText().equals(entry.id()))
        .flatMap(item -> item.path("reasonsToCheck").valueStream())
        .map(JsonNode::asText)
        .toList();
  }

  private static String suffixOf(Ending ending) {
    return Integer.toString(List.of(Ending.values()).indexOf(ending));
  }
}
