package grapevine.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import java.lang.ref.WeakReference;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class MutantClassLoaderTest {
  /** Otherwise the classes of all mutants together fill the simulator's heap. */
  @Test
  void reading_json_does_not_keep_a_mutants_classes_loaded() throws Exception {
    WeakReference<ClassLoader> loader = readJsonWithOwnClasses();

    System.gc();

    assertThat(loader.get()).isNull();
  }

  private static WeakReference<ClassLoader> readJsonWithOwnClasses() throws Exception {
    ClassLoader loader = new MutantClassLoader(Map.of(), Json.class.getClassLoader());
    Object read =
        loader
            .loadClass(Json.class.getName())
            .getMethod("read", String.class, Class.class)
            .invoke(null, "\"text\"", String.class);
    assertThat(read).isEqualTo("text");
    return new WeakReference<>(loader);
  }
}
