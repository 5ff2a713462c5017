package grapevine.frontend.api.photos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class UploadLimitsTest {
  private long nanos;
  private final UploadLimits limits = new UploadLimits(() -> nanos);

  @Test
  void the_files_in_memory_are_bounded_and_one_restaurant_leaves_room_for_others() {
    limits.enter("vine", 15 << 20);
    assertThatThrownBy(() -> limits.enter("vine", 15 << 20)).hasMessage("OVERLOADED");
    limits.enter("oak", 25 << 20);
    assertThatThrownBy(() -> limits.enter("elm", 1)).hasMessage("OVERLOADED");
    limits.leave("oak", 25 << 20);
    limits.enter("elm", 1);
  }

  @Test
  void a_restaurant_sends_a_whole_menu_at_once_and_then_one_photo_in_each_interval() {
    for (int i = 0; i < UploadLimits.BURST; i++) {
      limits.enter("vine", 1);
    }
    assertThatThrownBy(() -> limits.enter("vine", 1)).hasMessage("TOO_MANY_PHOTOS");
    limits.enter("oak", 1);
    nanos += UploadLimits.INTERVAL_NANOS;
    limits.enter("vine", 1);
    assertThatThrownBy(() -> limits.enter("vine", 1)).hasMessage("TOO_MANY_PHOTOS");
  }
}
