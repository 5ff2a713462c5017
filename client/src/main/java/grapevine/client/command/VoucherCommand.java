package grapevine.client.command;

import grapevine.api.Request;
import grapevine.client.json.Answer;
import grapevine.client.json.Codec;
import grapevine.client.text.Screen;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grapevine voucher}: issues a voucher that can be used a limited number of times. */
@Command(
    name = "voucher",
    description = "Issue a voucher with a limited number of uses (operators only).",
    footer = {
      "  grapevine voucher LUCKY-7 --discount-pence 300 --limit 100",
      "  grapevine voucher LUCKY-7 --discount-pence 300 --limit 100 --cluster-key data/cluster.key"
    })
final class VoucherCommand extends WriteCommand {
  private record Voucher(String code, long discountPence, int limit, Integer limitPerCustomer) {}

  @Parameters(paramLabel = "CODE", description = "3 to 32 letters A-Z, digits and dashes.")
  private String code;

  @Option(
      names = "--discount-pence",
      required = true,
      paramLabel = "PENCE",
      description = "Discount on the food.")
  private long discountPence;

  @Option(
      names = "--limit",
      required = true,
      paramLabel = "N",
      description = "Number of orders that can use it.")
  private int limit;

  @Option(
      names = "--limit-per-customer",
      paramLabel = "N",
      description = "Number of orders of one customer that can use it (default: no limit).")
  private Integer limitPerCustomer;

  @Mixin private OperatorOptions operator;

  @Override
  Request request() {
    Voucher voucher = new Voucher(code, discountPence, limit, limitPerCustomer);
    return operator.authorise(Request.post("/v1/vouchers").withJson(Codec.write(voucher)));
  }

  @Override
  List<String> show(Screen screen, Answer answer) {
    return List.of(screen.good("Issued: " + answer.as(Voucher.class).code()));
  }
}
