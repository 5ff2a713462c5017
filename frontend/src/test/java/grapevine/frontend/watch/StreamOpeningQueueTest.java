package grapevine.frontend.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import grapevine.frontend.http.ExceptionMapper;
import grapevine.frontend.http.Problem;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.http.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StreamOpeningQueueTest {
  private final AtomicLong nanos = new AtomicLong();
  private final StreamOpeningQueue openings = new StreamOpeningQueue(nanos::get);
  private final List<CompletableFuture<Reply>> running = new ArrayList<>();

  @Test
  void only_a_few_streams_are_opened_at_a_time_and_the_others_wait() {
    enter(StreamOpeningQueue.RUNNING_MAX + 10);
    assertThat(running).hasSize(StreamOpeningQueue.RUNNING_MAX);

    running.get(0).complete(Reply.empty(200));
    running.get(1).completeExceptionally(new IllegalStateException("refused"));

    assertThat(running).hasSize(StreamOpeningQueue.RUNNING_MAX + 2);
  }

  @Test
  void those_for_whom_the_line_is_too_long_are_told_different_times() {
    enter(StreamOpeningQueue.RUNNING_MAX + StreamOpeningQueue.WAITING_MAX);

    Set<String> times = new TreeSet<>();
    for (int n = 0; n < 200; n++) {
      Problem problem = ExceptionMapper.toProblem(catchThrowable(() -> enter(1)));
      assertThat(problem.code()).isEqualTo(ProblemCode.OVERLOADED);
      times.add(problem.headers().get(0).getValue());
    }

    assertThat(times).hasSizeGreaterThan(1);
  }

  @Test
  void all_who_have_waited_too_long_are_refused_without_work() {
    enter(StreamOpeningQueue.RUNNING_MAX);
    List<CompletableFuture<Reply>> waiting = enter(StreamOpeningQueue.WAITING_MAX);
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(4));

    running.get(0).complete(Reply.empty(200));

    assertThat(waiting).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(running).hasSize(StreamOpeningQueue.RUNNING_MAX);
    enter(1);
    assertThat(running).hasSize(StreamOpeningQueue.RUNNING_MAX + 1);
  }

  private List<CompletableFuture<Reply>> enter(int streams) {
    List<CompletableFuture<Reply>> answers = new ArrayList<>();
    for (int n = 0; n < streams; n++) {
      answers.add(
          openings.enter(
              () -> {
                running.add(new CompletableFuture<>());
                return running.get(running.size() - 1);
              }));
    }
    return answers;
  }
}
