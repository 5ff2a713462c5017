package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import picocli.CommandLine.Mixin;

/** A command that changes data. It prints its idempotency key before it sends the request. */
abstract class WriteCommand extends RequestCommand {
  @Mixin private KeyOption key;

  abstract Request request();

  /** Throws a usage error if the arguments are wrong. */
  void check() {}

  @Override
  final Answer ask(Connection api) {
    check();
    String usedKey = key.announce(this);
    return api.send(request().withKey(usedKey));
  }
}
