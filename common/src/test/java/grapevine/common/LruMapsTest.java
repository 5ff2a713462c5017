package grapevine.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class LruMapsTest {
  @Test
  void a_new_entry_stays_however_often_the_others_were_used() {
    Map<String, Integer> kept = LruMaps.map(2);
    for (int i = 0; i < 20; i++) {
      kept.put("a", i);
      kept.put("b", i);
    }
    assertThat(kept.get("a")).isEqualTo(19);
    kept.put("c", 0);

    assertThat(kept).containsOnlyKeys("a", "c");
  }
}
