package grapevine.simulator.client;

import grapevine.simulator.world.SimulatedPaymentProvider.PendingRefunds;
import grapevine.simulator.world.VirtualTimeScheduler;
import org.jspecify.annotations.NullMarked;

/**
 * How often things happen in a payment run. The fractions are probabilities.
 *
 * @param stagesRaces whether people act at the same time on purpose, in ways that chance seldom
 *     brings about
 * @param counterSales how many sales the counter begins
 * @param plainPayer a customer simply pays; all others get a random habit
 * @param localMethod a customer pays with a method that is charged at once
 * @param namedScreen a hand-over says what the screen showed
 * @param promptRead the front end reads the order for such a hand-over without delay
 * @param tip a customer tips at the door or the counter
 * @param tipMistake a correction of the payments changes the tip, or a refund names it
 */
@NullMarked
public record PaymentMix(
    boolean stagesRaces,
    int counterSales,
    double plainPayer,
    double delivery,
    double localMethod,
    double namedScreen,
    double promptRead,
    double tip,
    double tipMistake,
    PendingRefunds pendingRefunds) {

  public static final PaymentMix USUAL =
      new PaymentMix(
          /* stagesRaces= */ false,
          /* counterSales= */ 3,
          /* plainPayer= */ 0.35,
          /* delivery= */ 0.25,
          /* localMethod= */ 0.4,
          /* namedScreen= */ 0.7,
          /* promptRead= */ 0.6,
          /* tip= */ 0.15,
          /* tipMistake= */ 0,
          new PendingRefunds(0.15, 0.4, 350 * VirtualTimeScheduler.MILLI));

  public static final PaymentMix RACES =
      new PaymentMix(
          /* stagesRaces= */ true,
          /* counterSales= */ 3,
          /* plainPayer= */ 0.8,
          /* delivery= */ 0.5,
          /* localMethod= */ 0.7,
          /* namedScreen= */ 0.9,
          /* promptRead= */ 0.2,
          /* tip= */ 0.15,
          /* tipMistake= */ 0,
          new PendingRefunds(0.7, 0.8, 1_400 * VirtualTimeScheduler.MILLI));

  public static final PaymentMix TIPS =
      new PaymentMix(
          /* stagesRaces= */ false,
          /* counterSales= */ 9,
          /* plainPayer= */ 0.8,
          /* delivery= */ 0.25,
          /* localMethod= */ 0.4,
          /* namedScreen= */ 0.7,
          /* promptRead= */ 0.6,
          /* tip= */ 0.8,
          /* tipMistake= */ 0.7,
          new PendingRefunds(0.5, 0.6, 350 * VirtualTimeScheduler.MILLI));
}
