package grapevine.serve.https;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.machine.MachineSettings;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OtherNamesTest {
  @Test
  void a_name_is_also_served_with_or_without_www() {
    assertThat(OtherNames.shared(named("a.test"))).containsExactly("www.a.test");
    assertThat(OtherNames.shared(named("www.a.test"))).containsExactly("a.test");
    assertThat(OtherNames.shared(named("www.test"))).isEmpty();
  }

  @Test
  void a_renamed_shop_keeps_all_names_that_it_had() {
    MachineSettings settings = named("a.test", "b.test");
    assertThat(OtherNames.shared(settings)).containsExactly("www.b.test", "a.test", "www.a.test");
    assertThat(OtherNames.own(settings)).containsExactly("m2.a.test");
    assertThat(OtherNames.describeChange(named("a.test"), settings))
        .contains("a.test keeps working", "redirect to b.test")
        .doesNotContain("stop working");
  }

  @Test
  void a_name_that_is_taken_again_does_not_redirect() {
    assertThat(OtherNames.shared(named("a.test", "b.test", "a.test")))
        .containsExactly("www.a.test", "b.test", "www.b.test");
    assertThat(OtherNames.shared(named("a.test", "www.a.test"))).containsExactly("a.test");
  }

  @Test
  void the_sixth_old_name_is_given_up_with_a_warning() {
    MachineSettings before = named("a.test", "b.test", "c.test", "d.test", "e.test", "f.test");
    MachineSettings after = rename(before, "g.test");
    assertThat(OtherNames.shared(after)).contains("b.test", "f.test").doesNotContain("a.test");
    assertThat(OtherNames.describeChange(before, after)).endsWith("Links to a.test stop working.");
  }

  /** Machine 2 of a shop that has had these names in turn. */
  private static MachineSettings named(String first, String... later) {
    MachineSettings settings = new MachineSettings(2, first, Map.of());
    for (String name : later) {
      settings = rename(settings, name);
    }
    return settings;
  }

  private static MachineSettings rename(MachineSettings before, String name) {
    return OtherNames.remember(
        new MachineSettings(2, name, before.options()), Objects.requireNonNull(before.site()));
  }
}
