package grapevine.simulator.check;

import static grapevine.simulator.check.ReplicaScript.record;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.protocol.Dot;
import grapevine.protocol.Effect;
import grapevine.protocol.MemberId;
import grapevine.protocol.Payload;
import grapevine.protocol.ReplicaCall;
import grapevine.protocol.ReplicaReply;
import grapevine.protocol.Token;
import org.junit.jupiter.api.Test;

class FalseDataLossCheckerTest {
  private static final MemberId RM1 = new MemberId("rm1", 1);
  private static final MemberId RM2 = new MemberId("rm2", 1);

  private final FalseDataLossChecker checker = new FalseDataLossChecker();

  private void callLost(MemberId origin) {
    ReplicaCall query = new ReplicaCall.QueryCall(1, Token.EMPTY, Payload.EMPTY, 1);
    checker.sent(RM2, new Effect.Reply(ReplicaReply.lost(query, new Dot(origin, 7), 0)));
  }

  @Test
  void only_records_that_no_member_can_make_may_be_called_lost() {
    checker.appended(RM1, record("rm1", 1, 1));
    assertThatCode(() -> callLost(new MemberId("rm1", 9))).doesNotThrowAnyException();
    assertThatThrownBy(() -> callLost(RM1)).isInstanceOf(InvariantViolated.class);
  }
}
