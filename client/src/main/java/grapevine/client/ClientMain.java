package grapevine.client;

import grapevine.client.command.RootCommand;
import grapevine.client.command.UserTerminal;

/** Main class of the terminal client. */
public final class ClientMain {
  private ClientMain() {}

  public static void main(String[] args) {
    System.exit(RootCommand.run(UserTerminal.ofProcess(), args));
  }
}
