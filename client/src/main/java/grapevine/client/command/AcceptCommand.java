package grapevine.client.command;

import grapevine.api.GrapevineException;
import grapevine.client.admin.ReplicaAdmin;
import grapevine.client.json.Codec;
import grapevine.common.HostPort;
import grapevine.common.security.ProcessKey;
import grapevine.common.tls.CertificateClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine cluster accept}: gets the key of an invited process, and writes its file. */
@Command(
    name = "accept",
    sortOptions = false,
    description = {
      "Get the key of a new process with the code from 'grapevine cluster invite'.",
      "Start the process with this file as its --cluster-key. It renews the key by itself."
    },
    footerHeading = "%nExample:%n",
    footer = "  grapevine cluster accept CODE --url http://10.0.0.1:7100 --to fe3.key")
final class AcceptCommand extends BaseCommand {

  @Parameters(paramLabel = "CODE", arity = "1..*", description = "The code.")
  private String[] code;

  @Option(
      names = "--url",
      required = true,
      paramLabel = "URL",
      description = "A running replica manager that has the cluster's key.")
  private String url;

  @Option(names = "--to", required = true, paramLabel = "FILE", description = "The new file.")
  private Path file;

  @Option(names = "--json", description = "Print {\"process\": ..., \"file\": ...}.")
  private boolean json;

  @Override
  public Integer call() {
    if (Files.exists(file)) {
      throw new UsageException(file + " exists already: name another file, or delete it");
    }
    try {
      ProcessKey key = CertificateClient.first(address(), String.join("", code));
      key.write(file);
      record Accepted(String process, String file) {}
      String document = Codec.write(new Accepted(key.process(), file.toString()));
      screen().line(json ? document : file + " is the " + key);
      return 0;
    } catch (CertificateClient.Refused e) {
      throw new GrapevineException(
          403, "NOT_INVITED", "The replica manager gives no key", e.getMessage());
    } catch (IOException e) {
      throw new GrapevineException(
          0,
          ReplicaAdmin.UNREACHABLE,
          "There is no key yet",
          url + ", or " + file + ": " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private HostPort address() {
    try {
      return HostPort.parse(url.strip().replaceFirst("^https?://", "").replaceFirst("/$", ""));
    } catch (IllegalArgumentException e) {
      throw new UsageException("--url must be such as http://10.0.0.1:7100, not '" + url + "'");
    }
  }
}
