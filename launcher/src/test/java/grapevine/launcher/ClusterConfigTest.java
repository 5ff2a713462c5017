package grapevine.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterConfigTest {
  /** As cb231e3 writes it. */
  private static final String CHANGED =
      """
      # Written by launch.sh.
      format=1
      port=9000
      frontends=3
      replicas=3
      fan_out=2
      live=1
      demo=0
      chaos=2
      added=4 5
      retired=2
      frontend_gaps=1
      tls_certificate=/a=b/chain.pem
      tls_key=/key.pem
      trusted_proxy=10.0.0.0/8
      """;

  private final ClusterConfig changed = new ClusterConfig(CHANGED);

  @Test
  void each_client_begins_at_the_next_front_end() {
    String second = "http://127.0.0.1:9001";
    String third = "http://127.0.0.1:9002";
    assertThat(changed.frontEndUrlsOfClient(1)).isEqualTo(second + "," + third);
    assertThat(changed.frontEndUrlsOfClient(2)).isEqualTo(third + "," + second);
    assertThat(changed.frontEndUrlsOfClient(3)).isEqualTo(second + "," + third);
  }

  @Test
  void the_addresses_of_the_external_apis_are_kept_until_none() {
    for (String option : List.of("--postcodes-url", "--overpass-url", "--fsa-url")) {
      ClusterConfig kept =
          new ClusterConfig(withOption(changed, option, "http://api.test/x").text());
      assertThat(kept.arguments("rm1", Path.of("d"))).containsSequence(option, "http://api.test/x");
      assertThat(withOption(kept, option, "none").text()).isEqualTo(CHANGED);
      assertThatThrownBy(() -> withOption(kept, option, "api.test")).hasMessageContaining(option);
    }
  }

  private static ClusterConfig withOption(ClusterConfig before, String option, String value) {
    return before.with(new LauncherOptions(Path.of("."), option, value).settings);
  }

  @Test
  void a_released_file_is_written_as_it_was_read() {
    assertThat(changed.with(Map.of()).text()).isEqualTo(CHANGED);
    assertThat(changed.processes()).containsExactly("rm1", "rm3", "rm4", "rm5", "fe2", "fe3");
    assertThat(changed.nextReplicaNumber()).isEqualTo(6);
  }

  @Test
  void missing_and_malformed_lines_have_their_defaults() {
    assertThat(new ClusterConfig("format=1\nreplicas=5\nport=high\nadded=x\n").shape())
        .isEqualTo("8080 1 5 2");
  }

  @Test
  void todays_numbers_mean_todays_processes_and_others_close_the_gaps() {
    assertThat(changed.with(Map.of("frontends", "2", "replicas", "4")).text()).isEqualTo(CHANGED);
    assertThat(changed.with(Map.of("frontends", "3")).frontEnds())
        .containsExactly("fe1", "fe2", "fe3");
  }

  @Test
  void a_country_is_remembered_and_given_to_replica_managers() {
    ClusterConfig spanish =
        new ClusterConfig(
            changed.with(Map.of("country", "ES", "time_zone", "Europe/Madrid")).text());
    assertThat(spanish.with(Map.of("country", "ES")).arguments("rm1", Path.of("d")))
        .containsSequence("--country", "ES", "--time-zone", "Europe/Madrid");
    assertThat(spanish.with(Map.of("country", "IE")).text()).doesNotContain("time_zone");
    assertThatThrownBy(() -> spanish.with(Map.of("demo", "1"))).hasMessageContaining("--no-demo");
    assertThatThrownBy(() -> changed.with(Map.of("time_zone", "Europe/Madrid")))
        .hasMessage("--time-zone needs --country");
    spanish.resetRegion(changed);
    assertThat(spanish.text()).isEqualTo(CHANGED);
  }

  @Test
  void a_country_is_a_two_letter_code() {
    assertThat(new LauncherOptions(Path.of("."), "--country=ie").settings)
        .containsEntry("country", "IE");
    assertThatThrownBy(() -> new LauncherOptions(Path.of("."), "--country", "UK"))
        .hasMessageContaining("the United Kingdom is GB");
  }

  @Test
  void a_certificate_and_its_key_come_and_go_together() {
    ClusterConfig plain = changed.with(Map.of("tls_certificate", "none"));
    assertThat(plain.publicUrl("fe2")).isEqualTo("http://127.0.0.1:9001");
    assertThatThrownBy(() -> plain.with(Map.of("tls_certificate", "/new.pem")))
        .hasMessage("--tls-certificate needs --tls-key");
  }

  @Test
  void founders_know_each_other_and_later_members_join() {
    assertThat(arguments("rm1"))
        .contains("--peers rm3=127.0.0.1:9102 --providers auto --catalogue none --chaos")
        .doesNotContain("--join");
    assertThat(arguments("rm4"))
        .contains("--join http://127.0.0.1:9100,http://127.0.0.1:9102,http://127.0.0.1:9104 ")
        .doesNotContain("--peers");
  }

  @Test
  void the_demo_and_offline_reach_a_replica_manager_only_if_the_command_line_names_them() {
    ClusterConfig asked = changed.with(Map.of("demo", "1", "live", "0"));
    assertThat(String.join(" ", asked.arguments("rm1", Path.of("/d"))))
        .contains("--providers offline --catalogue demo");
    assertThat(new ClusterConfig(asked.text()).with(Map.of()).arguments("rm1", Path.of("/d")))
        .doesNotContain("--providers", "--catalogue");
  }

  @Test
  void a_real_shop_gets_no_random_statuses() {
    LauncherOptions options = new LauncherOptions(Path.of("."), "--no-demo", "--random-statuses");

    assertThatThrownBy(() -> changed.with(options.settings))
        .hasMessageContaining("only for the demo");
  }

  @Test
  void random_statuses_reach_the_replica_managers_until_they_are_turned_off() {
    Path here = Path.of(".");
    ClusterConfig random =
        new ClusterConfig(
            new ClusterConfig("")
                .with(new LauncherOptions(here, "--random-statuses").settings)
                .text());

    assertThat(random.arguments("rm1", here)).containsSequence("--simulate-status", "0.3");
    assertThat(random.arguments("fe1", here)).doesNotContain("--simulate-status");
    ClusterConfig steady = random.with(new LauncherOptions(here, "--no-random-statuses").settings);
    assertThat(steady.arguments("rm1", here)).doesNotContain("--simulate-status");
    assertThat(steady.text()).doesNotContain("random_statuses");
  }

  @Test
  void a_front_end_gets_the_options_for_customers() {
    assertThat(arguments("fe2"))
        .endsWith(
            "--url https://127.0.0.1:9001 --tls-certificate /a=b/chain.pem --tls-key /key.pem --trusted-proxy 10.0.0.0/8 --playground");
  }

  @Test
  void only_replica_managers_get_stripes_key_and_only_front_ends_its_webhook_secret() {
    Map<String, String> given =
        Map.of(
            "stripe_key_file", "/k", "stripe_webhook_secret_file", "/w", "stripe_url", "http://s");
    ClusterConfig paying = new ClusterConfig(new ClusterConfig("").with(given).text());

    assertThat(paying.arguments("rm1", Path.of("/data")))
        .endsWith("--stripe-key-file", "/k", "--stripe-url", "http://s")
        .doesNotContain("/w");
    assertThat(paying.arguments("fe1", Path.of("/data")))
        .endsWith("--stripe-webhook-secret-file", "/w")
        .doesNotContain("/k");
    assertThat(paying.with(Map.of("stripe_key_file", "none")).text()).doesNotContain("stripe");
  }

  @Test
  void only_replica_managers_get_the_mail_server_and_another_server_does_not_get_its_password() {
    Map<String, String> given =
        Map.of("mail_server", "smtp://a", "mail_user", "u", "mail_password_file", "/p");
    ClusterConfig mailing = new ClusterConfig(new ClusterConfig("").with(given).text());

    assertThat(mailing.arguments("rm1", Path.of("/data")))
        .endsWith("--mail-server", "smtp://a", "--mail-user", "u", "--mail-password-file", "/p");
    assertThat(mailing.arguments("fe1", Path.of("/data"))).doesNotContain("/p");
    assertThat(mailing.with(Map.of("mail_server", "smtp://b")).text()).doesNotContain("/p");
    assertThat(mailing.with(Map.of("mail_server", "none")).text()).doesNotContain("mail");
  }

  @Test
  void a_released_playground_gets_its_stand_in_only_while_nothing_runs() {
    changed.chooseStandIn(true);
    assertThat(changed.processesAndStandIn()).doesNotContain("standin");

    changed.chooseStandIn(false);
    assertThat(arguments("standin"))
        .contains(
            "--port=9099",
            "--webhook=http://127.0.0.1:9001/v1/stripe/events,http://127.0.0.1:9002/v1/stripe/events");
  }

  private String arguments(String name) {
    return String.join(" ", changed.arguments(name, Path.of("/data")));
  }
}
