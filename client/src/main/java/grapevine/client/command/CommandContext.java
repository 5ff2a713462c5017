package grapevine.client.command;

import grapevine.client.text.Screen;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Gives every command the --help option and access to the user's terminal. A command method takes
 * this class, or a subclass, as its last mixin.
 */
@Command(mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n")
class CommandContext {
  @Spec private CommandSpec spec;

  final String commandName() {
    return spec.commandLine().getCommandName();
  }

  final CommandSpec root() {
    // The spec of a mixin has no parent.
    return spec.commandLine().getCommandSpec().root();
  }

  final UserTerminal terminal() {
    return ((RootCommand) root().userObject()).terminal();
  }

  final Screen screen() {
    return terminal().screen();
  }

  final Instant now() {
    return screen().now().instant();
  }

  /** All that a group of commands does by itself. */
  void askForSubcommand(String advice) {
    throw new UsageException(advice);
  }
}
