package grapevine.replica.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class StaggeredStartTest {
  @Test
  void actions_that_hang_stop_no_other() throws InterruptedException {
    StaggeredStart starts = new StaggeredStart(1);
    CompletableFuture<String> receiver = new CompletableFuture<>();
    CountDownLatch begun = new CountDownLatch(5);
    try {
      for (int i = 0; i < 5; i++) {
        new Thread(
                () ->
                    starts.run(
                        () -> {
                          begun.countDown();
                          return receiver.join();
                        }))
            .start();
      }

      assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
      assertThat(starts.run(() -> "sent")).isEqualTo("sent");
    } finally {
      receiver.complete("");
    }
  }
}
