package grapevine.client.command;

import grapevine.api.Request;
import grapevine.common.machine.MachineSettings;
import java.nio.file.Files;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;

/** The options by which a command may see a real shop's cluster without an operator's login. */
@NullMarked
final class ClusterReadOptions {
  @Mixin private OptionalClusterKeyOption key = new OptionalClusterKeyOption();
  @Mixin private ShopOption shop = new ShopOption();

  /**
   * Points the connection at this machine's shop, if there is one, and returns what adds the
   * credential. The shop's key goes to another front end only if --data has named it.
   */
  UnaryOperator<Request> applyTo(ConnectionOptions connection, UserTerminal terminal) {
    shop.machine(terminal).ifPresent(connection::defaultTo);
    if (key.isGiven() || (connection.namesFrontEnds(terminal) && !shop.isGiven())) {
      return key.read();
    }
    return shop.directory(terminal)
        .map(directory -> directory.resolve(MachineSettings.KEY_FILE))
        .filter(file -> shop.isGiven() || Files.isReadable(file))
        .map(OptionalClusterKeyOption::credentialOf)
        .orElseGet(UnaryOperator::identity);
  }
}
