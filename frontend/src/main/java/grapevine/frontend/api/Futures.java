package grapevine.frontend.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Waits for several answers. */
public final class Futures {
  private Futures() {}

  /** All answers, in the order of the questions. */
  public static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> answers) {
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> answers.stream().map(CompletableFuture::join).toList());
  }
}
