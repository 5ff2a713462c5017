package grapevine.serve.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.common.machine.OfficeCall;
import grapevine.common.region.Language;
import grapevine.common.security.ClusterKey;
import grapevine.ordering.connections.Safeguards;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Destinations and kits, as people type and save them. */
@NullMarked
class EmergencyKitTest {
  private static final ClusterKey KEY = ClusterKey.of("a key that is long enough");
  private static final EmergencyKit KIT =
      new EmergencyKit(
          Destination.parse("https://s3.example.org/shop"),
          "AKIA1",
          "se cr/et:+",
          "eu-1",
          EmergencyKit.passwordOf(KEY));
  private static final String TEXT =
      KIT.text("https://order.example.org", LocalDate.of(2027, 1, 31), Language.english());
  private static final Path DATA = Path.of("/var/lib/grapevine");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"de", "es", "fr", "nl"})
  void a_translated_kit_has_the_same_commands_and_can_be_read(String tag) {
    String text =
        KIT.text(
            "https://order.example.org",
            LocalDate.of(2027, 1, 31),
            Language.find(tag).orElseThrow());

    assertThat(text).contains("grapevine restore --kit kit.txt").doesNotContain(" the ");
    assertThat(parse(text)).isEqualTo(KIT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "https://S3.Example.org/shop/ | s3:https://s3.example.org/shop",
        "s3:s3.example.org/shop/a | s3:https://s3.example.org/shop/a",
        "s3:http://127.0.0.1:8333/shop | s3:http://127.0.0.1:8333/shop",
        "s3://shop/a | s3:https://s3.amazonaws.com/shop/a",
        "s3://s3.example.org/shop | s3:https://s3.example.org/shop",
        "\u201c/mnt/my backups/\u201d\u00a0 | /mnt/my backups",
        "sftp://u1@Box.example.org/srv/shop | sftp:u1@box.example.org:/srv/shop",
        "u1@box.example.org:shop | sftp:u1@box.example.org:shop",
        "sftp:u1@box.example.org:~/shop | sftp:u1@box.example.org:shop",
        "sftp://u1@box.example.org:23/srv/shop | sftp://u1@box.example.org:23//srv/shop",
        "sftp://u1@box.example.org:23/~/shop | sftp://u1@box.example.org:23/./shop"
      })
  void a_destination_has_one_spelling_which_reads_as_itself(String typed, String text) {
    assertThat(Destination.parse(typed).text()).isEqualTo(text);
    assertThat(Destination.parse(text)).isEqualTo(Destination.parse(typed));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backups | Enter a destination",
        "rclone:remote:shop | Enter a destination",
        "https://shop.s3.example.org | bucket's name",
        "https://id:horse@s3.example.org/shop | without spaces or keys",
        "sftp://u1:horse@box.example.org/shop | the password",
        "sftp://box.example.org/shop | USER@SERVER",
        "sftp://u1@-box/shop | USER@SERVER",
        "sftp://u1@box.example.org:99999/shop | A port"
      })
  void a_wrong_destination_is_explained_and_not_repeated(String typed, String cause) {
    assertThatThrownBy(() -> Destination.parse(typed))
        .hasMessageContaining(cause)
        .hasMessageNotContaining("horse");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_kit_that_windows_has_saved_is_the_same_kit(String charset) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("kit.txt"),
            "\ufeff" + TEXT.replace("\n", " \r\n"),
            Charset.forName(charset));

    assertThat(EmergencyKit.read(file)).isEqualTo(KIT);
  }

  @Test
  void a_kit_that_is_typed_from_paper_is_the_same_kit() {
    String password =
        KIT.password()
            .toUpperCase(Locale.ROOT)
            .replace('-', ' ')
            .replace('0', 'O')
            .replace('1', 'l');

    assertThat(
            parse(
                "destination : s3:https://s3.example.org/shop\n  ACCESS KEY ID:AKIA1\nsecret: se cr/et:+\nregion: eu-1\nbackup password: "
                    + password))
        .isEqualTo(KIT);
  }

  @Test
  void a_kit_that_lacks_something_says_what() {
    assertThatThrownBy(() -> parse(TEXT.replace("Secret:", "")))
        .hasMessageContaining("'Secret: ...' is missing");
    assertThatThrownBy(() -> parse(TEXT.replace(KIT.password(), "12ab")))
        .hasMessageContaining("eight groups");
  }

  @Test
  void a_stored_secret_is_never_sent_to_another_destination() throws BackupFailure {
    Safeguards.Backups stored =
        choose("https://s3.example.org/shop", " horse\n", null, null).withKitSaved(true);

    assertThat(EmergencyKit.of(choose("s3://s3.example.org/shop", "", null, stored), KEY).secret())
        .isEqualTo("horse");
    assertThatThrownBy(() -> choose("https://other.example.org/shop", "", null, stored))
        .hasMessageContaining("secret key");
  }

  @Test
  void a_saved_kit_counts_until_something_in_it_changes() {
    Safeguards.Backups stored =
        choose("https://s3.example.org/shop", "horse", null, null).withKitSaved(true);

    assertThat(choose("https://s3.example.org/shop", "", 60, stored).kitSaved()).isTrue();
    assertThat(choose("https://s3.example.org/shop", "pony", null, stored).kitSaved()).isFalse();
  }

  @Test
  void backups_cannot_go_into_the_data_or_expire_between_two_drills() {
    assertThatThrownBy(() -> choose("/mnt/../var/lib/grapevine/b", "", null, null))
        .hasMessageContaining("another disk");
    assertThatThrownBy(() -> choose("/mnt/b", "", 7, null)).hasMessageContaining("10 to 3650 days");
  }

  @Test
  void an_error_of_restic_never_shows_the_secret() {
    assertThat(ResticErrors.failure("Fatal: Access Denied for se cr/et:+\n", KIT).reason())
        .contains("refuses the login", "(secret)")
        .doesNotContain("cr/et");
  }

  private static EmergencyKit parse(String text) {
    return KitReader.readings(text.getBytes(StandardCharsets.UTF_8)).get(0);
  }

  private static Safeguards.Backups choose(
      String destination,
      String secret,
      @Nullable Integer days,
      Safeguards.@Nullable Backups stored) {
    return BackupChoice.of(
        new OfficeCall.BackupEdit(destination, "id", secret, null, days),
        stored,
        KEY.secretBox(),
        DATA);
  }
}
