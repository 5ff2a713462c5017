package grapevine.serve;

import grapevine.common.machine.MachineSettings;
import grapevine.common.machine.OfficeCall;
import grapevine.common.tls.ReplicaCaller;
import grapevine.serve.host.ServeFailure;
import grapevine.serve.host.ShopDirectory;
import grapevine.serve.key.Revocation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code serve} for a lost kit, password or second factor. The shop must run. */
final class AccessRecovery {
  static final Set<String> NAMES =
      Set.of("--revoke-kit", "--reset-password", "--reset-second-factor", "--save-kit", "--data");

  private static final Duration RESTART_MAX = Duration.ofMinutes(2);
  private static final Duration ELECTION_MAX = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 200;

  @Option(
      names = "--revoke-kit",
      description =
          "make all emergency kits and copies of the cluster key useless; the shop restarts, everybody must log in again, tablets must be paired again, and PINs chosen again")
  private boolean isRevocation;

  @Option(
      names = "--reset-password",
      arity = "0..1",
      paramLabel = "USERNAME",
      description = "print a link that sets a new password (default: for the only operator)")
  private @Nullable String passwordOf;

  @Option(
      names = "--reset-second-factor",
      arity = "0..1",
      paramLabel = "USERNAME",
      description =
          "remove a lost second factor, so that the password is enough to log in (default: for the only operator)")
  private @Nullable String secondFactorOf;

  boolean isAnyGiven() {
    return isRevocation || passwordOf != null || secondFactorOf != null;
  }

  void carryOut(
      ShopDirectory directory, MachineSettings settings, BackupOptions backups, String dataOption)
      throws IOException, InterruptedException {
    if (isRevocation) {
      backups.requireKitPossible(new LocalApi(settings, directory.key()));
      revoke(directory, settings, dataOption);
    }
    LocalApi api = new LocalApi(settings, directory.key());
    backups.carryOut(api, dataOption);
    if (isRevocation) {
      printSteps(api, dataOption);
    }
    if (secondFactorOf != null) {
      resetSecondFactor(api, named(secondFactorOf, passwordOf), dataOption);
    }
    if (passwordOf != null) {
      printResetLink(api, named(passwordOf, secondFactorOf), dataOption);
    }
  }

  /** If both options are given, one name is enough for the two. */
  private static String named(String own, @Nullable String other) {
    return (own.isBlank() && other != null ? other : own).strip();
  }

  private static void revoke(ShopDirectory directory, MachineSettings settings, String dataOption)
      throws IOException, InterruptedException {
    System.out.println(
        "The shop restarts, which takes a few seconds. Then everybody must log in again, also the kitchens. Tablets must be paired again, and PINs chosen again.");
    int before = directory.key().revision();
    try {
      new LocalApi(settings, directory.key())
          .office(OfficeCall.of(OfficeCall.Kind.REVOKE_KIT), OfficeService.Backups.class);
    } catch (ReplicaCaller.Refused e) {
      throw new ServeFailure(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      System.out.println("The shop has not answered (" + e.getMessage() + "). Waiting for it ...");
    }
    long beganNanos = System.nanoTime();
    while (directory.key().revision() == before) {
      if (System.nanoTime() - beganNanos > RESTART_MAX.toNanos()) {
        throw new ServeFailure(
            "This machine still has the old key. Its log says why. Once the shop runs, its audit log shows whether the kit is revoked.");
      }
      Thread.sleep(PAUSE_MILLIS);
    }
    StatusReport report = new StatusReport(directory, settings, dataOption);
    if (report.awaitReady(directory::isInUse).isEmpty()) {
      throw new ServeFailure(
          "The kit is revoked, but the shop has stopped. Its log says why. Start it with 'grapevine serve%s'."
              .formatted(dataOption));
    }
    System.out.println("Old kits and old copies of the cluster key are revoked.");
    awaitMajority(report.api());
  }

  /** Without one, the shop cannot note that the new kit is saved. The kit is given all the same. */
  private static void awaitMajority(LocalApi api) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    while (!api.hasMajority()) {
      if (System.nanoTime() - beganNanos > ELECTION_MAX.toNanos()) {
        System.out.println("Too few of the other machines are back yet. Their logs say why.");
        return;
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private static void printSteps(LocalApi api, String dataOption) throws IOException {
    OfficeService.Backups now =
        api.office(OfficeCall.of(OfficeCall.Kind.BACKUPS), OfficeService.Backups.class);
    Revocation revocation = Objects.requireNonNull(now.revocation());
    if (now.settings() != null) {
      System.out.printf(
          "An old kit opens the old backups until the shop has deleted them. Until then, 'grapevine doctor%s' lists REVOCATION_UNFINISHED.%n",
          dataOption);
    }
    System.out.println("What only you can do:");
    revocation.steps().forEach(step -> System.out.println("  * " + step));
    OfficeService.Chosen chosen = now.settings();
    if (chosen != null && !chosen.kitSaved()) {
      System.out.println("    grapevine serve --save-kit kit.txt" + dataOption);
    }
  }

  private static void printResetLink(LocalApi api, String given, String dataOption)
      throws IOException {
    try {
      List<String> operators = given.isEmpty() ? api.operators() : List.of();
      // A restore can delete the last operator again, and lack the account of their successor.
      if (given.isEmpty() && operators.isEmpty() && !api.needsSetUp()) {
        String invitation = api.newOperatorLink();
        System.out.println("No operator is left. Open this link to create one. It works once.");
        System.out.println(invitation);
        return;
      }
      String name =
          given.isEmpty() ? onlyOperator(operators, "--reset-password", dataOption) : given;
      String link = api.newResetLink(name);
      System.out.println(
          "Open this link to choose a new password for " + name + ". It works once.");
      System.out.println(link);
    } catch (IOException e) {
      throw failure("There is no link", e, api, given);
    }
  }

  private static void resetSecondFactor(LocalApi api, String given, String dataOption)
      throws IOException {
    try {
      String name =
          given.isEmpty()
              ? onlyOperator(api.operators(), "--reset-second-factor", dataOption)
              : given;
      api.resetSecondFactor(name);
      System.out.println(
          name
              + " has no second factor now. Log in with the password alone, and set up a new one.");
    } catch (IOException e) {
      throw failure("The second factor is not reset", e, api, given);
    }
  }

  private static ServeFailure failure(
      String outcome, IOException cause, LocalApi api, String givenName) throws IOException {
    List<String> silent = api.status().silent();
    if (!silent.isEmpty() && !api.hasMajority()) {
      return new ServeFailure(
          "%s, because more than half of the machines must run. Start %s, and try again."
              .formatted(outcome, String.join(" and ", silent)));
    }
    return new ServeFailure(
        "%s: %s%s"
            .formatted(
                outcome,
                cause.getMessage(),
                givenName.isEmpty() ? "" : " Without a name, this command finds the operators."));
  }

  private static String onlyOperator(List<String> names, String option, String dataOption) {
    if (names.isEmpty()) {
      throw new ServeFailure(
          "The shop has no operator yet. Run 'grapevine serve --set-up%s'.".formatted(dataOption));
    }
    if (names.size() > 1) {
      throw new ServeFailure(
          "The shop has several operators: %s. Name one: grapevine serve %s 'USERNAME'%s"
              .formatted(String.join(", ", names), option, dataOption));
    }
    return names.get(0);
  }
}
