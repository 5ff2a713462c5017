package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.CreateAccount;
import grapevine.ordering.accounts.DeleteAccount;
import grapevine.ordering.accounts.FactReader;
import grapevine.ordering.accounts.PasswordHash;
import grapevine.ordering.accounts.Role;
import grapevine.ordering.accounts.SetStaffRole;
import grapevine.ordering.accounts.StaffRole;
import grapevine.ordering.cluster.RaiseFeatureLevel;
import grapevine.ordering.erasure.AdvanceErasure;
import grapevine.ordering.erasure.ErasureScope;
import grapevine.ordering.erasure.RequestErasure;
import grapevine.ordering.execution.OrderingState;
import grapevine.ordering.state.CommittedState;
import grapevine.ordering.state.ReadView;
import grapevine.ordering.state.RowsOnDisk;
import grapevine.ordering.state.TableRowReader;
import grapevine.protocol.CallId;
import grapevine.protocol.Dot;
import grapevine.protocol.DurableState.Timestamps;
import grapevine.protocol.LogRecord;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.Token;
import grapevine.protocol.Update;
import grapevine.protocol.VectorTimestamp;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** U7: which differences between a shop and its clone count. */
@NullMarked
class NewestRemovalsTest {
  private static final String COOK = "cook";
  private static final String RESTAURANT = "chipper";
  private static final Operation ERASE =
      new RequestErasure("erasure", ErasureScope.ofAccount(COOK), 1);
  private static final Operation ADVANCE = new AdvanceErasure("erasure", 1, 2);

  @Test
  void a_shop_lacks_nothing_of_a_clone_that_has_only_advanced_an_erasure() throws Exception {
    CommittedState clone = after(ERASE, ADVANCE);
    assertThat(new FactReader(clone, false).account(COOK).orElseThrow().deleted()).isTrue();

    assertThat(lackedBy(after(ERASE), clone)).isEmpty();
  }

  @Test
  void a_disk_from_before_the_request_lacks_the_erasure() throws Exception {
    assertThat(lackedBy(after(), after(ERASE, ADVANCE))).hasSize(1);
  }

  @Test
  void an_account_that_a_person_has_deleted_counts() throws Exception {
    assertThat(lackedBy(after(), after(new DeleteAccount(COOK, 1)))).hasSize(1);
  }

  @Test
  void a_dismissal_counts_while_the_erasure_of_that_person_waits() throws Exception {
    Operation dismiss = new SetStaffRole(RESTAURANT, COOK, null);

    assertThat(lackedBy(after(ERASE), after(ERASE, dismiss))).hasSize(1);
  }

  private static List<String> lackedBy(CommittedState disk, CommittedState backup)
      throws CommittedState.Outdated {
    List<String> lacked = new ArrayList<>();
    for (String change : ShopData.newestChanges(backup)) {
      if (!ShopData.hasChange(disk, change)) {
        lacked.add(change);
      }
    }
    return lacked;
  }

  /** A shop with one member of staff, after these forced updates. */
  private static CommittedState after(Operation... more) {
    List<Operation> operations = new ArrayList<>();
    operations.add(new RaiseFeatureLevel(FeatureLevel.KNOWN));
    operations.add(
        new CreateAccount(COOK, COOK, COOK, Role.CUSTOMER, new PasswordHash("hash"), "guest", 0));
    operations.add(new SetStaffRole(RESTAURANT, COOK, StaffRole.MANAGER));
    operations.addAll(List.of(more));
    OrderingState state = new OrderingState(RowsOnDisk.NONE, 0, 0, row -> {});
    long forced = 0;
    for (Operation operation : operations) {
      forced++;
      Payload payload = Payload.of(Json.bytes(operation));
      Update update = new Update(new CallId(0, forced), Token.EMPTY, forced, 7, payload);
      state.decide(new LogRecord(new Dot(MemberId.FORCED, forced), update));
    }
    VectorTimestamp all = VectorTimestamp.ZERO.withForced(forced);
    Timestamps timestamps = new Timestamps(all, VectorTimestamp.ZERO, all, 0, 0, 1);
    return new CommittedState(
        TableRowReader.NONE,
        new ReadView(
            timestamps, List.of(), state.sequence(), 0, FeatureLevel.KNOWN, state.recent()));
  }
}
