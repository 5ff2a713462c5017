package grapevine.benchmark.evening;

import grapevine.benchmark.http.FrontEndAddress;
import grapevine.common.Json;
import grapevine.standin.Payment;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/** Runs the Stripe stand-in as a separate process, so that its CPU time can be measured. */
final class StripeStandInProcess implements AutoCloseable {
  final FrontEndAddress address;
  private final String key;
  private final Path keyFile;
  private final Path secretFile;
  private final Process process;

  /**
   * Returns when it listens.
   *
   * @param directory gets the files with its secrets
   */
  StripeStandInProcess(String keyPrefix, Path directory, int port, List<FrontEndAddress> frontEnds)
      throws IOException {
    key = secret(keyPrefix);
    address = FrontEndAddress.parse("http://127.0.0.1:" + port);
    keyFile = Files.writeString(directory.resolve("evening-stripe.key"), key);
    secretFile = Files.writeString(directory.resolve("evening-stripe.secret"), secret("whsec_"));
    String webhook =
        frontEnds.stream()
            .map(frontEnd -> frontEnd.url() + "/v1/stripe/events")
            .collect(Collectors.joining(","));
    process =
        Cluster.command(
                Cluster.PROJECT.resolve("grapevine"),
                "standin",
                "--port",
                port,
                "--key-file",
                keyFile,
                "--webhook-secret-file",
                secretFile,
                "--webhook",
                webhook)
            .start();
    if (process.inputReader(StandardCharsets.UTF_8).readLine() == null) {
      throw new IOException("the stand-in for Stripe has not started");
    }
  }

  /** The options with which launch.sh lets a cluster use it. */
  List<Object> launchOptions() {
    return List.of(
        "--stripe-key-file",
        keyFile,
        "--stripe-webhook-secret-file",
        secretFile,
        "--stripe-url",
        address);
  }

  long cpuMillis() {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
  }

  List<Payment> ledger() throws IOException {
    OkHttpClient http = new OkHttpClient.Builder().proxy(Proxy.NO_PROXY).build();
    Request request =
        new Request.Builder()
            .url(address.url() + "/control/ledger")
            .header("Authorization", "Bearer " + key)
            .header("Connection", "close")
            .build();
    try (Response response = http.newCall(request).execute()) {
      if (!response.isSuccessful()) {
        throw new IOException("the stand-in answers " + response.code() + " for its ledger");
      }
      return new BufferedReader(response.body().charStream())
          .lines()
          .map(line -> Json.read(line, Payment.class))
          .toList();
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }

  private static String secret(String prefix) {
    return prefix + UUID.randomUUID().toString().replace("-", "");
  }
}
