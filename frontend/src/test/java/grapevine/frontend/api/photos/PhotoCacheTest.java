package grapevine.frontend.api.photos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.frontend.cluster.PhotoStore;
import grapevine.frontend.fake.Pictures;
import grapevine.frontend.http.ProblemCode;
import grapevine.frontend.photo.PhotoSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PhotoCacheTest {
  private final Optional<byte[]> blob = Optional.of(Pictures.blob());
  private final List<CompletableFuture<Optional<byte[]>>> fetches = new ArrayList<>();
  private final PhotoCache cache =
      new PhotoCache(
          new PhotoStore() {
            @Override
            public CompletableFuture<String> put(byte[] blob) {
              throw new UnsupportedOperationException();
            }

            @Override
            public CompletableFuture<Optional<byte[]>> get(String hash) {
              fetches.add(new CompletableFuture<>());
              return fetches.get(fetches.size() - 1);
            }
          });

  @Test
  void many_who_wait_for_a_photo_share_one_fetch() {
    var answers = List.of(ask(1), ask(1), ask(1));
    fetches.get(0).complete(blob);
    assertThat(answers).allMatch(answer -> answer.getNow(Optional.empty()).isPresent());
    assertThat(ask(1)).isCompleted();
    assertThat(fetches).hasSize(1);
  }

  @Test
  void a_menu_is_fetched_a_few_photos_at_a_time_also_after_a_failure() {
    var answers = IntStream.range(0, PhotoCache.WANTED_MAX).mapToObj(this::ask).toList();
    assertThat(fetches).hasSize(PhotoCache.FETCHES_MAX);
    assertThatThrownBy(() -> ask(-1).join()).hasMessage("OVERLOADED");
    fetches.get(0).completeExceptionally(ProblemCode.NO_REPLICA_AVAILABLE.refused());
    for (int i = 1; i < answers.size(); i++) {
      assertThat(fetches.size() - i).isBetween(1, PhotoCache.FETCHES_MAX);
      fetches.get(i).complete(blob);
      assertThat(answers.get(i)).isCompleted();
    }
    assertThat(answers.get(0)).isCompletedExceptionally();
    assertThat(ask(0)).isNotDone();
    assertThat(fetches).hasSize(PhotoCache.WANTED_MAX + 1);
  }

  private CompletableFuture<Optional<byte[]>> ask(int number) {
    return cache.get("%064x".formatted(number), PhotoSize.SMALL);
  }
}
