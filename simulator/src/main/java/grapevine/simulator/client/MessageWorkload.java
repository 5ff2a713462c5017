package grapevine.simulator.client;

import grapevine.simulator.world.Dice;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;

/** People who write messages to each other, and notices and reviews for everybody. */
final class MessageWorkload implements Workload {
  private final SentMessages sent = new SentMessages();
  private final PublicMessages publicMessages = new PublicMessages();
  private final List<MessageClient> all = new ArrayList<>();

  MessageWorkload(World world, Dice dice, boolean isOneDiskEnough) {
    int count = dice.between(2, 3);
    for (int i = 1; i <= count; i++) {
      String name = "t" + i;
      SequentialClient self = new SequentialClient(name, world, dice.fork(name), isOneDiskEnough);
      all.add(new MessageClient(self, sent, publicMessages, all));
    }
  }

  @Override
  public void begin() {
    all.forEach(MessageClient::think);
  }

  @Override
  public void end() {
    all.forEach(MessageClient::end);
  }

  @Override
  public boolean isIdle() {
    return all.stream().allMatch(MessageClient::isIdle);
  }

  @Override
  public void settle(Runnable whenDone) {
    settleFrom(0, whenDone);
  }

  // One after the other, because all at once could overload a front end.
  private void settleFrom(int talker, Runnable whenDone) {
    if (talker == all.size()) {
      whenDone.run();
    } else {
      all.get(talker).settle(() -> settleFrom(talker + 1, whenDone));
    }
  }

  @Override
  public void inspect(FinalAnswers finalAnswers) {
    all.forEach(talker -> talker.inspect(finalAnswers));
    publicMessages.inspect(finalAnswers);
  }

  int answersShown() {
    return sent.answersShown();
  }

  int markedAsRead() {
    return all.stream().mapToInt(MessageClient::markedAsRead).sum();
  }

  int written() {
    return publicMessages.written();
  }
}
