package grapevine.client.command;

import grapevine.client.text.Screen;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What every command has: help, and the user's terminal. */
@Command(mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n")
abstract class BaseCommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  final UserTerminal terminal() {
    return ((RootCommand) spec.root().userObject()).terminal();
  }

  final Screen screen() {
    return terminal().screen();
  }
}
