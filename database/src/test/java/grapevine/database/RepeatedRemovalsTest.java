package grapevine.database;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Hash128;
import grapevine.common.migration.ReleasedLevel;
import grapevine.common.release.FeatureLevel;
import grapevine.common.security.SecretBox;
import grapevine.ordering.Answer;
import grapevine.ordering.DerivedIds;
import grapevine.ordering.ForcedOperation;
import grapevine.ordering.ForcedResult;
import grapevine.ordering.IndexKeys;
import grapevine.ordering.OperationKind;
import grapevine.ordering.access.GrantAccess;
import grapevine.ordering.access.RestoredAccess;
import grapevine.ordering.accounts.Account;
import grapevine.ordering.accounts.AccountQuery;
import grapevine.ordering.accounts.AccountReader;
import grapevine.ordering.accounts.ApproveCourier;
import grapevine.ordering.accounts.ChangePassword;
import grapevine.ordering.accounts.CourierApproval;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.IssueLink;
import grapevine.ordering.accounts.LogOutEverywhere;
import grapevine.ordering.accounts.OneTimeLink;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.RestoreMark;
import grapevine.ordering.accounts.RevokeResetLinks;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SecondFactor;
import grapevine.ordering.accounts.SetRestaurantOwner;
import grapevine.ordering.accounts.SetSecondFactorRule;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.audit.DeclaredActions;
import grapevine.ordering.audit.RecordAction;
import grapevine.ordering.cluster.ChangeSettings;
import grapevine.ordering.cluster.MapServices;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.cluster.Settings;
import grapevine.ordering.connections.BeginKeyChange;
import grapevine.ordering.connections.Connections;
import grapevine.ordering.connections.FinishKeyChange;
import grapevine.ordering.connections.MailServer;
import grapevine.ordering.connections.Safeguards;
import grapevine.ordering.connections.SetMailServer;
import grapevine.ordering.connections.SetSafeguards;
import grapevine.ordering.connections.SetStripeConnection;
import grapevine.ordering.connections.StripeConnection;
import grapevine.ordering.erasure.ErasureList;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.grants.AddressQuestion;
import grapevine.ordering.grants.GrantsAccess;
import grapevine.ordering.grants.Removal;
import grapevine.ordering.limits.AddBlock;
import grapevine.ordering.limits.Block;
import grapevine.ordering.limits.BlockList;
import grapevine.ordering.mail.ConfirmEmailAddress;
import grapevine.ordering.mail.MailQuery;
import grapevine.ordering.mail.MailReader;
import grapevine.ordering.mail.MailTokensAndHashes;
import grapevine.ordering.mail.Recipient;
import grapevine.ordering.office.AuditedAction;
import grapevine.ordering.restaurants.PaymentTerms;
import grapevine.ordering.restaurants.RestaurantEdit;
import grapevine.ordering.secondfactor.AccountNotice;
import grapevine.ordering.secondfactor.EnrolSecondFactor;
import grapevine.ordering.secondfactor.RemoveSecondFactor;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.Fact;
import grapevine.ordering.state.ListCursor;
import grapevine.ordering.state.RowIndex;
import grapevine.ordering.tablets.CheckPin;
import grapevine.ordering.tablets.PairTablet;
import grapevine.ordering.tablets.RemoveTablet;
import grapevine.ordering.tablets.SetPin;
import grapevine.ordering.webhooks.AddWebhook;
import grapevine.ordering.webhooks.SetWebhookState;
import grapevine.ordering.webhooks.Webhook;
import grapevine.ordering.webhooks.WebhookStorageSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** R30: a restore does not bring back access that was removed after the backup. */
@NullMarked
class RepeatedRemovalsTest {
  private static final String SHOP = "chipper";
  private static final String TABLET = "tablet-1";
  private static final String WEBHOOK = Webhook.idOf(Hash128.of(Samples.callId("hook")));
  private static final PasswordHash HASH = new PasswordHash("$argon2id$");
  private static final Block BLOCK =
      new Block(
          "b",
          DerivedIds.orderId(new Hash128(1, 2)),
          Block.Mode.REFUSE,
          1,
          List.of(Block.keyOf("prankster")),
          List.of(),
          List.of());
  private static final MailServer MAIL_SERVER =
      new MailServer("mail.invalid", 465, MailServer.Encryption.TLS, null, null);
  private static final int RECENT_MAX = 50;

  @TempDir Path folder;
  private ErasingDatabase shop;
  private int names;

  /**
   * @param works whether the access that the removal takes away can be used
   */
  private record Story(Runnable removal, BooleanSupplier works) {}

  @BeforeEach
  void open() {
    shop = new ErasingDatabase(newPath(), Samples.ME, RECENT_MAX);
    force(new RaiseFeatureLevel(ReleasedLevel.LEVEL_11.number()));
    signUp("olga", Role.RESTAURANT);
    signUp("nina", Role.RESTAURANT);
    signUp("mia", Role.CUSTOMER);
    signUp("cora", Role.COURIER);
    force(new ApproveCourier("cora", true));
    force(new SetRestaurantOwner(SHOP, "olga"));
    force(new SetStaffRole(SHOP, "mia", StaffRole.MANAGER));
    force(new PairTablet(TABLET, SHOP, "Counter", 1));
    force(new SetPin("mia", "first", 1, true));
    shop.force(
        "hook", new AddWebhook(WEBHOOK, null, null, "https://example.org/", List.of(), "c", 1));
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @ParameterizedTest
  @EnumSource
  void r30_a_removal_outlasts_a_restore_and_is_repeated_only_once(Removal.Kind kind)
      throws IOException {
    force(new RaiseFeatureLevel(kind.level()));
    Story story = storyOf(kind);
    Path backup = backUp();
    story.removal.run();
    ErasureList list = list();

    restore(backup, ErasureList.EMPTY);
    assertThat(story.works.getAsBoolean()).as("without the list").isTrue();

    assertThat(restore(backup, list).repeated()).map(RestoredAccess.Repeated::kind).contains(kind);
    assertThat(story.works.getAsBoolean()).isFalse();
    assertThat(list()).isEqualTo(list);

    assertThat(restore(backUp(), list).repeated()).isEmpty();
    assertThat(story.works.getAsBoolean()).isFalse();
  }

  private Story storyOf(Removal.Kind kind) {
    return switch (kind) {
      case TABLET ->
          new Story(() -> force(new RemoveTablet(TABLET, SHOP)), () -> isLoggedIn(TABLET, "s"));
      case WEBHOOK ->
          new Story(
              () -> force(new SetWebhookState(WEBHOOK, Webhook.State.REMOVED)),
              () -> !read(state -> WebhookStorageSchema.in(state).of(null)).isEmpty());
      case PIN ->
          new Story(
              () -> grant(new SetPin("mia", "second", 2, true)),
              () -> decide(new CheckPin("mia", "first")).equals(ForcedResult.DONE));
      case ROLE ->
          new Story(() -> force(new SetStaffRole(SHOP, "mia", null)), () -> !jobs().isEmpty());
      case PASSWORD ->
          new Story(
              () -> force(new ChangePassword("olga", HASH, 0, "kept")),
              () -> account("olga").canLogIn() || isLoggedIn("olga", "stolen"));
      case SESSIONS ->
          new Story(
              () -> force(new LogOutEverywhere("olga", "kept", null)),
              () -> isLoggedIn("olga", "stolen"));
      case ACCOUNT ->
          new Story(() -> force(new DeleteAccount("mia", 1)), () -> account("mia").canLogIn());
      case OWNER ->
          new Story(
              () -> force(new SetRestaurantOwner(SHOP, "nina")),
              () -> !owner().equals(Optional.of("nina")));
      case COURIER_APPROVAL ->
          new Story(
              () -> force(new ApproveCourier("cora", false)),
              () -> account("cora").standingOrFirst().approval() == CourierApproval.APPROVED);
      case CLUSTER_KEY -> new Story(this::revokeKit, () -> isLoggedIn(TABLET, "s"));
      case CUSTOMER_BLOCK ->
          new Story(
              () -> force(new AddBlock(SHOP, BLOCK)),
              () ->
                  read(state -> BlockList.of(SHOP, new FactReader(state, false)))
                      .modeFor("prankster", null, null, 2)
                      .isEmpty());
      case EMAIL_ADDRESS -> {
        force(new ConfirmEmailAddress("olga", new MailTokensAndHashes.Hashes("old", "old"), 1));
        yield new Story(
            () -> force(new RevokeResetLinks("olga")),
            () -> "old".equals(recipient("olga").confirmed()));
      }
      case ADDRESS_QUESTION ->
          new Story(
              () -> force(new LogOutEverywhere("olga", "next", null)),
              () ->
                  !read(state -> AddressQuestion.<CommittedState.Outdated>of("olga", state::fact))
                      .stopsResets());
      case MAIL_SERVER -> {
        force(new SetMailServer(MAIL_SERVER));
        yield new Story(
            () -> force(new SetMailServer(null)),
            () -> read(state -> Connections.in(state)).mailServer() != null);
      }
      case STRIPE_KEY -> {
        connectStripe("thief", 0);
        yield new Story(
            () -> connectStripe("owner", 1),
            () -> read(state -> Connections.in(state)).stripe() != null);
      }
      case STRIPE_ACCOUNT -> {
        setStripeAccount("acct_thief");
        yield new Story(() -> setStripeAccount("acct_owner"), () -> stripeAccount().isPresent());
      }
      case PUBLIC_URL -> {
        setPublicUrl("https://thief.invalid");
        yield new Story(
            () -> setPublicUrl("https://shop.invalid"), () -> settings().publicUrl() != null);
      }
      case PING_URL -> {
        Safeguards old = Safeguards.NONE.withPingUrl("https://thief.invalid");
        force(new SetSafeguards(old));
        yield new Story(
            () -> force(new SetSafeguards(old.withPingUrl("https://shop.invalid"))),
            () -> read(state -> Connections.in(state)).safeguardsOrNone().pingUrl() != null);
      }
      case MAP_SERVICES -> {
        setGeocoder("https://thief.invalid");
        yield new Story(() -> setGeocoder("https://maps.invalid"), () -> settings().maps() != null);
      }
      case OPEN_DELIVERIES -> {
        force(new ChangeSettings(null, null, true, null));
        yield new Story(
            () -> force(new ChangeSettings(null, null, false, null)),
            () -> settings().openToCouriers());
      }
      case SECOND_FACTOR -> {
        enrol("first", 0);
        yield new Story(
            () -> enrol("second", 1),
            () -> account("olga").secondFactor().map(SecondFactor::secret).isPresent());
      }
      case SECOND_FACTOR_RULE ->
          new Story(
              () -> force(new SetSecondFactorRule(SHOP, true)),
              () -> session("mia", "s").rights().jobs().containsValue(StaffRole.MANAGER));
    };
  }

  @Test
  void a_restaurant_that_had_no_owner_in_between_keeps_its_new_one() throws IOException {
    raiseLevel();
    Path morning = backUp();
    force(new SetRestaurantOwner(SHOP, null));
    force(new SetRestaurantOwner(SHOP, "nina"));

    assertThat(restore(morning, list()).ownerless()).isEmpty();
    assertThat(owner()).contains("nina");
  }

  @Test
  void a_password_that_is_reset_after_one_restore_is_kept_or_removed_by_the_next()
      throws IOException {
    raiseLevel();
    Path morning = backUp();
    force(new ChangePassword("olga", HASH, 0, "first"));
    force(new ChangePassword("olga", HASH, 1, "kept"));
    ErasureList list = list();

    assertThat(restore(morning, list).staffWithoutPassword()).containsExactly("olga");

    Path beforeReset = backUp();
    force(new ChangePassword("olga", HASH, 2, null));
    Path afterReset = backUp();
    list = list.plus(list());

    assertThat(restore(afterReset, list).staffWithoutPassword()).isEmpty();
    assertThat(account("olga").canLogIn()).isTrue();
    assertThat(restore(beforeReset, list).staffWithoutPassword()).containsExactly("olga");
  }

  @Test
  void a_repeated_demotion_grants_nothing_that_the_backup_lacks() throws IOException {
    raiseLevel();
    Path asManager = backUp();
    force(new SetStaffRole(SHOP, "mia", StaffRole.DRIVER));
    Path asDriver = backUp();
    force(new SetStaffRole(SHOP, "mia", StaffRole.MANAGER));
    force(new SetStaffRole(SHOP, "mia", StaffRole.COOK));
    ErasureList list = list();

    restore(asManager, list);
    assertThat(jobs()).containsEntry(SHOP, StaffRole.COOK);
    restore(asDriver, list);
    assertThat(jobs()).doesNotContainValue(StaffRole.COOK);
  }

  @Test
  void what_the_backup_does_not_know_is_removed_all_the_same() throws IOException {
    raiseLevel();
    Path backup = backUp();
    signUp("paul", Role.RESTAURANT);
    force(new SetRestaurantOwner(SHOP, "paul"));
    force(new PairTablet("tablet-2", SHOP, "Stolen", 1));
    force(new RemoveTablet("tablet-2", SHOP));

    assertThat(restore(backup, list()).ownerless()).containsExactly(SHOP);
    assertThat(owner()).isEmpty();
    assertThat(session("tablet-2", "s").ended()).isTrue();
    assertThat(session("tablet-2", "s")).isNotEqualTo(AccountQuery.FoundSession.KIT_REVOKED);
  }

  @Test
  void a_tablet_is_not_called_removed_while_the_machines_switch_to_a_new_key() {
    raiseLevel();
    revokeKit();

    assertThat(session(TABLET, "s")).isEqualTo(AccountQuery.FoundSession.KIT_REVOKED);
  }

  @Test
  void r26_a_backup_from_below_the_floor_rises_to_it_and_repeats_the_listed_removals()
      throws IOException {
    Path backup = backUp();
    raiseLevel();
    force(new RemoveTablet(TABLET, SHOP));
    ErasureList list = list();

    restore(backup, ErasureList.EMPTY);
    assertThat(shop.database.level()).isEqualTo(FeatureLevel.FLOOR);
    assertThat(isLoggedIn(TABLET, "s")).isTrue();
    restore(backup, list);
    assertThat(shop.database.level()).isEqualTo(FeatureLevel.FLOOR);
    assertThat(isLoggedIn(TABLET, "s")).isFalse();
  }

  @Test
  void more_removals_than_one_step_holds_are_repeated_and_no_erased_person_is_named()
      throws IOException {
    raiseLevel();
    Path backup = backUp();
    force(new ChangePassword("mia", HASH, 0, null));
    for (int i = 0; i < 120; i++) {
      grant(new PairTablet("tablet-x" + i, SHOP, "Spare", 1));
      force(new RemoveTablet("tablet-x" + i, SHOP));
    }
    force(new DeleteAccount("mia", 1));
    ErasureList.Entry erasure = new ErasureList.Entry("e", 1, ErasureScope.ofAccount("mia"));

    RestoredAccess access = restore(backup, list().plus(new ErasureList(List.of(erasure))));

    assertThat(access.removalLines()).contains("  tablets: 120", "  accounts: 1");
    assertThat(access.toString()).doesNotContain("mia");
  }

  @Test
  void a_restore_ends_the_set_up_link_but_not_the_one_that_the_next_start_makes()
      throws IOException {
    raiseLevel();
    OneTimeLink link = new OneTimeLink(OneTimeLink.Purpose.SET_UP, null, null, null, null, null, 9);
    grant(new IssueLink("before", link));
    restore(backUp(), ErasureList.EMPTY);
    grant(new IssueLink("after", link));

    assertThat(usableLink("before")).isEmpty();
    assertThat(usableLink("after")).isPresent();
  }

  @Test
  void a_restore_ends_every_login_also_those_of_an_earlier_restore_of_the_same_backup()
      throws IOException {
    raiseLevel();
    Path backup = backUp();
    String beforeRestore = newSessionId("s");

    restore(backup, ErasureList.EMPTY);
    String afterFirst = newSessionId("s");
    assertThat(exactSession("olga", beforeRestore).ended()).isTrue();
    assertThat(exactSession("olga", afterFirst).ended()).isFalse();
    assertThat(exactSession(TABLET, beforeRestore).ended()).isFalse();
    assertThat(shop.database.level()).isEqualTo(FeatureLevel.FLOOR);

    restore(backup, ErasureList.EMPTY);
    assertThat(exactSession("olga", afterFirst).ended()).isTrue();
    assertThat(exactSession("olga", newSessionId("s")).ended()).isFalse();
  }

  @Test
  void a_second_factor_that_the_backup_lacks_keeps_the_account_closed_until_it_is_reset()
      throws IOException {
    raiseLevel();
    Path beforeUpgrade = backUp();
    force(new RaiseFeatureLevel(FeatureLevel.SECOND_FACTOR));
    enrol("first", 0);

    RestoredAccess access = restore(beforeUpgrade, list());

    assertThat(shop.database.level()).isEqualTo(FeatureLevel.SECOND_FACTOR);
    assertThat(account("olga").secondFactor()).contains(SecondFactor.lost(0));
    assertThat(access.recoveryLines(name -> "", name -> "reset " + name, ""))
        .contains("  reset olga");

    force(new RemoveSecondFactor("olga", true, notice()));
    assertThat(restore(beforeUpgrade, list()).withoutSecondFactor()).isEmpty();
    assertThat(account("olga").secondFactor()).isEmpty();
  }

  @Test
  void the_waiting_day_lists_nothing_that_the_previous_release_cannot_read() {
    raiseLevel();
    force(new RevokeResetLinks("olga"));
    force(new SetMailServer(MAIL_SERVER));
    force(new SetMailServer(null));
    connectStripe("first", 0);
    connectStripe("second", 1);
    setPublicUrl("https://first.invalid");
    setPublicUrl("https://second.invalid");

    assertThat(list().removals()).isEmpty();
  }

  @Test
  void a_setting_that_is_made_for_the_first_time_or_saved_again_is_no_removal() {
    force(new RaiseFeatureLevel(FeatureLevel.LISTED_SETTING_REMOVALS));
    for (int revision = 0; revision < 2; revision++) {
      connectStripe("owner", revision);
      setPublicUrl("https://shop.invalid");
      setGeocoder("https://maps.invalid");
    }

    assertThat(list().removals()).isEmpty();
  }

  @Test
  void a_stripe_account_counts_if_it_was_put_back_or_is_entered_after_the_restore()
      throws IOException {
    force(new RaiseFeatureLevel(FeatureLevel.LISTED_SETTING_REMOVALS));
    setStripeAccount("acct_owner");
    Path beforeTheft = backUp();
    setStripeAccount("acct_thief");
    Path duringTheft = backUp();
    setStripeAccount("acct_owner");
    ErasureList list = list();

    restore(beforeTheft, list);
    assertThat(stripeAccount()).contains("acct_owner");
    restore(duringTheft, list);
    assertThat(stripeAccount()).isEmpty();
    setStripeAccount("acct_owner");
    assertThat(stripeAccount()).contains("acct_owner");
  }

  private void connectStripe(String key, long revision) {
    StripeConnection stripe =
        new StripeConnection(new SecretBox.Sealed("c", key), null, null, true, List.of());
    force(new SetStripeConnection(revision, stripe, false));
  }

  /** As a front end does it: first the audit entry, and then the causal update. */
  private void setStripeAccount(String account) {
    RestaurantEdit set = new RestaurantEdit.SetStripeAccount(SHOP, account, ++names);
    AuditedAction action =
        AuditedAction.of(AuditedAction.Kind.STRIPE_ACCOUNT_SET, null, SHOP, null);
    force(
        new RecordAction("entry" + names, null, 1, DeclaredActions.withDetails(action, set), null));
    shop.take("set" + names, set);
  }

  private Optional<String> stripeAccount() {
    return Optional.ofNullable(
        read(state -> PaymentTerms.of(SHOP, new FactReader(state, false))).account());
  }

  private void setPublicUrl(String url) {
    force(new ChangeSettings(null, null, null, null, null, url, null, null));
  }

  private void setGeocoder(String url) {
    MapServices maps = new MapServices("", "", url);
    force(new ChangeSettings(null, null, null, null, null, null, null, null, null, maps));
  }

  private Settings settings() {
    return read(state -> new FactReader(state, false).settings());
  }

  private void enrol(String secret, int passwordTurn) {
    SecondFactor factor = new SecondFactor(new SecretBox.Sealed("c", secret), List.of(), 1);
    force(new EnrolSecondFactor("olga", factor, passwordTurn, notice()));
  }

  private AccountNotice notice() {
    return new AccountNotice(new Hash128(1, ++names), 1, null);
  }

  private Recipient recipient(String accountId) {
    Answer found =
        read(
            state ->
                new MailReader(new FactReader(state, false), null)
                    .answer(new MailQuery.GetRecipient(accountId)));
    return ((MailQuery.FoundRecipient) found).recipient();
  }

  private String newSessionId(String name) {
    return RestoreMark.addTo(
        name, read(state -> RestoreMark.<CommittedState.Outdated>in(state::fact)).orElse(null));
  }

  private Optional<OneTimeLink> usableLink(String id) {
    return read(state -> OneTimeLink.<CommittedState.Outdated>usable(id, 1, state::fact));
  }

  private void raiseLevel() {
    force(new RaiseFeatureLevel(FeatureLevel.FLOOR));
  }

  private void revokeKit() {
    force(new BeginKeyChange(1));
    force(new FinishKeyChange(1, "second"));
  }

  private void signUp(String name, Role role) {
    force(new CreateAccount(name, name, name, role, HASH, null, 1));
  }

  private <T extends ForcedOperation & GrantsAccess> void grant(T operation) {
    force(new GrantAccess(operation.granted().orElseThrow(), null, 1, operation));
  }

  private void force(ForcedOperation operation) {
    assertThat(decide(operation)).isEqualTo(ForcedResult.DONE);
  }

  private ForcedResult decide(ForcedOperation operation) {
    return shop.force("call" + ++names, operation);
  }

  private Account account(String id) {
    return read(state -> new FactReader(state, false).account(id)).orElseThrow();
  }

  private Map<String, StaffRole> jobs() {
    return account("mia").standingOrFirst().jobs();
  }

  private Optional<String> owner() {
    return read(state -> new FactReader(state, false).ownerOf(SHOP));
  }

  private boolean isLoggedIn(String accountId, String sessionId) {
    return !session(accountId, sessionId).ended();
  }

  /** It has the account's first password and the newest mark, so only a removal can end it. */
  private AccountQuery.FoundSession session(String accountId, String sessionId) {
    return exactSession(accountId, newSessionId(sessionId));
  }

  private AccountQuery.FoundSession exactSession(String accountId, String sessionId) {
    AccountQuery.GetSession query = new AccountQuery.GetSession(sessionId, accountId, null);
    return (AccountQuery.FoundSession)
        read(state -> new AccountReader(state, new FactReader(state, false)).answer(query));
  }

  private ErasureList list() {
    long all = IndexKeys.of(Removal.ALL);
    return new ErasureList(
        List.of(),
        read(
                state ->
                    state.newest(RowIndex.AUDIENCE, all, OperationKind.FACT, ListCursor.START, 200))
            .stream()
            .map(row -> Fact.read(row, Removal.Stored.class).removal())
            .toList());
  }

  private <T> T read(OfflineErasures.Reading<T> reading) {
    shop.commit();
    try (QueryReader reader = shop.database.newReader()) {
      return reader.newest(reading::from);
    }
  }

  private Path backUp() {
    Path backup = newPath();
    shop.commit();
    shop.database.copyTo(backup);
    return backup;
  }

  /** The restored data becomes the shop. */
  private RestoredAccess restore(Path backup, ErasureList list) throws IOException {
    shop.close();
    Path directory = Files.createDirectory(newPath());
    ClusterRestore restored =
        ClusterRestore.prepare(
            backup, newPath(), list, state -> Optional.empty(), 0, "id" + ++names);
    restored.plant(directory, Samples.ME);
    shop = new ErasingDatabase(directory, Samples.ME, RECENT_MAX);
    return restored.access();
  }

  private Path newPath() {
    return folder.resolve("file" + ++names);
  }
}
