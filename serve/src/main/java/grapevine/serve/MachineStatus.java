package grapevine.serve;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import grapevine.common.machine.DateStatus;
import grapevine.common.machine.MachineSettings;
import grapevine.protocol.Member;
import grapevine.replica.member.MemberListResponse;
import grapevine.serve.https.CertificateKeeper;
import grapevine.serve.https.SiteHttps;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a running machine tells {@code serve --status}.
 *
 * @param active false while it is copying the shop's data
 * @param silent the other machines that it does not hear
 * @param terms of the certificate authority, if this process has ordered from it
 * @param waitsForUpgrade true while it takes no orders until a majority runs this release; else
 *     null
 * @param unconfirmedDate null unless its clock has jumped
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record MachineStatus(
    String machine,
    String url,
    boolean active,
    List<String> silent,
    List<CertificateKeeper.State> certificates,
    @Nullable String terms,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean waitsForUpgrade,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DateStatus unconfirmedDate) {

  static MachineStatus of(
      MachineSettings settings,
      MemberListResponse list,
      Optional<SiteHttps> https,
      boolean isBelowFloor,
      DateStatus date) {
    List<MemberListResponse.Entry> active =
        list.members().stream().filter(member -> member.state() == Member.State.ACTIVE).toList();
    return new MachineStatus(
        settings.label(),
        settings.publicUrl(),
        active.stream().anyMatch(member -> member.name().equals(list.name())),
        active.stream()
            .filter(member -> !member.name().equals(list.name()))
            .filter(member -> MachineSettings.isSilent(member.lastHeardMillis()))
            .map(member -> MachineSettings.labelOf(member.name()))
            .toList(),
        https.map(SiteHttps::states).orElse(List.of()),
        https.flatMap(SiteHttps::terms).map(URI::toString).orElse(null),
        isBelowFloor ? true : null,
        date.trusted() ? null : date);
  }

  /** What scripts get in its place while the machine does not answer. */
  record Unanswered(@JsonUnwrapped MachineStatus status, String error) {}

  static Unanswered unanswered(MachineSettings settings, String error) {
    return new Unanswered(
        new MachineStatus(
            settings.label(), settings.publicUrl(), false, List.of(), List.of(), null, null, null),
        error);
  }

  /** The shop can open without those of its other names. */
  boolean hasCertificates() {
    return certificates.stream()
        .allMatch(state -> state.validUntil() != null || state.redirectsTo() != null);
  }

  /** Whether it cannot open before other machines are upgraded. */
  boolean waitsForOthers() {
    return waitsForUpgrade != null && !silent.isEmpty();
  }

  boolean isHealthy() {
    return active
        && waitsForUpgrade == null
        && silent.isEmpty()
        && hasCertificates()
        && certificates.stream().allMatch(state -> state.problem() == null);
  }

  /** Whether each certificate is there, or the reason is known why it is not. */
  boolean isSettled() {
    return active
        && certificates.stream()
            .allMatch(state -> state.validUntil() != null || state.problem() != null);
  }
}
