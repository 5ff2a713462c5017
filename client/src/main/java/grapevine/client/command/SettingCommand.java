package grapevine.client.command;

import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A command that shows one setting of a restaurant, or changes it if a new value is given. */
abstract class SettingCommand extends RequestCommand {
  @Mixin private RestaurantArgument restaurant;
  @Mixin private KeyOption key;

  /** The setting's name in the API's path. */
  abstract String part();

  /**
   * The new value as JSON; empty to show the current one.
   *
   * @param now asks for the current value, for changes of only a part of it
   */
  abstract Optional<String> body(Supplier<Answer> now);

  @Override
  final Answer ask(Connection api) {
    Supplier<Answer> now = () -> api.send(Requests.setting(restaurant.id(), part()));
    return body(now)
        .map(
            json ->
                api.send(
                    Requests.changeSetting(restaurant.id(), part(), json)
                        .withKey(key.announce(this))))
        .orElseGet(now);
  }
}
