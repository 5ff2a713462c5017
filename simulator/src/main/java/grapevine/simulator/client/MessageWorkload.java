package grapevine.simulator.client;

import grapevine.simulator.check.Mark;
import grapevine.simulator.world.Dice;
import grapevine.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Simulates users who send messages to each other, and who post public notices and reviews. */
final class MessageWorkload extends Workload {
  private final SentMessages sent = new SentMessages();
  private final PublicMessages publicMessages = new PublicMessages();
  private final List<MessageClient> all = new ArrayList<>();

  MessageWorkload(World world, Dice dice, boolean isOneDiskEnough) {
    super(world, dice, isOneDiskEnough);
    int count = dice.between(2, 3);
    for (int i = 1; i <= count; i++) {
      all.add(new MessageClient(client("t" + i), sent, publicMessages, all));
    }
  }

  @Override
  public void begin() {
    all.forEach(MessageClient::think);
  }

  @Override
  void readEverything(Runnable whenDone) {
    inTurn(all, MessageClient::readEverything, whenDone);
  }

  @Override
  public void inspect() {
    all.forEach(MessageClient::inspect);
    publicMessages.inspect(this);
  }

  @Override
  Map<Mark, Integer> marks() {
    int read = all.stream().mapToInt(MessageClient::markedAsRead).sum();
    return Map.of(
        Mark.ANSWER_SHOWN,
        sent.answersShown(),
        Mark.MESSAGE_READ,
        read,
        Mark.WRITTEN_FOR_EVERYBODY,
        publicMessages.written());
  }
}
