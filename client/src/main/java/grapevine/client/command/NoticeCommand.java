package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.request.Connection;
import grapevine.client.request.Requests;
import grapevine.client.text.MessageText;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code grapevine notice}: the notice board, which everybody can read and post to. */
@Command(
    name = "notice",
    description = "Post to the notice board, or read it.",
    subcommands = {NoticeCommand.Post.class, NoticeCommand.ListAll.class},
    footer = {"  grapevine notice post \"Closed on Monday\"", "  grapevine notice list"})
final class NoticeCommand extends BaseCommand {
  @Override
  public Integer call() {
    throw new UsageException("choose post or list");
  }

  @Command(
      name = "post",
      description = "Post a notice that everybody can read.",
      footer = {
        "  grapevine notice post \"Closed on Monday\"",
        "  grapevine notice post \"Closed on Monday\" --key KEY --json"
      })
  static final class Post extends WriteCommand {
    @Parameters(paramLabel = "TEXT", description = "At most 1000 characters.")
    private String text;

    @Override
    Request request() {
      return Requests.text(text, "/v1/notices");
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MessageText.notice(screen, answer.as(MessageText.Notice.class));
    }
  }

  @Command(
      name = "list",
      description = "Show the latest notices in the order they were posted.",
      footer = {"  grapevine notice list", "  grapevine notice list --limit 5 --json"})
  static final class ListAll extends RequestCommand {
    @Mixin private PageOptions part;

    @Override
    Answer ask(Connection api) {
      return api.send(part.of(Request.get("/v1/notices")));
    }

    @Override
    List<String> show(Screen screen, Answer answer) {
      return MessageText.notices(screen, answer.asPageOf(MessageText.Notice.class));
    }
  }
}
