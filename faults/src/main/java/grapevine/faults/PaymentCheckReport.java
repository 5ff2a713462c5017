package grapevine.faults;

import grapevine.standin.Payment;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a {@link PaymentCheckRun}.
 *
 * @param violations what went wrong apart from money, such as a step that was refused
 * @param atLeast a run with fewer paid orders fails
 */
record PaymentCheckReport(
    PaymentReconciler judge, List<Payment> ledger, List<String> violations, long atLeast) {
  boolean isGood() {
    return judge.isGood() && violations.isEmpty() && judge.paid() >= atLeast;
  }

  List<String> lines() {
    Map<Payment.State, Integer> states = new EnumMap<>(Payment.State.class);
    ledger.forEach(payment -> states.merge(payment.state(), 1, Integer::sum));
    int refunds = ledger.stream().mapToInt(payment -> payment.refunds().size()).sum();
    List<String> lines = new ArrayList<>();
    lines.add("the stand-in has the payments " + states + " and " + refunds + " refunds");
    long byBank = ledger.stream().filter(Payment::byBank).count();
    lines.add(byBank + " payments were charged at once");
    lines.addAll(judge.findings());
    violations.forEach(what -> lines.add("VIOLATION " + what));
    if (judge.paid() < atLeast) {
      lines.add("TOO FEW: a run needs " + atLeast + " paid orders to prove anything");
    }
    lines.add(judge.lastLine());
    return lines;
  }
}
