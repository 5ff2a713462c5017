package grapevine.simulator.client;

import grapevine.simulator.world.SimulatedPaymentProvider.PendingRefunds;
import grapevine.simulator.world.VirtualTimeScheduler;
import org.jspecify.annotations.NullMarked;

/**
 * How often things happen in a payment run. The numbers are probabilities.
 *
 * @param stagesRaces whether people act at the same time on purpose, in ways that chance seldom
 *     brings about
 * @param plainPayer a customer simply pays; all others get a random habit
 * @param localMethod a customer pays with a method that is charged at once
 * @param namedScreen a hand-over says what the screen showed
 * @param promptRead the front end reads the order for such a hand-over without delay
 */
@NullMarked
public record PaymentMix(
    boolean stagesRaces,
    double plainPayer,
    double delivery,
    double localMethod,
    double namedScreen,
    double promptRead,
    PendingRefunds pendingRefunds) {

  public static final PaymentMix USUAL =
      new PaymentMix(
          /* stagesRaces= */ false,
          /* plainPayer= */ 0.35,
          /* delivery= */ 0.25,
          /* localMethod= */ 0.4,
          /* namedScreen= */ 0.7,
          /* promptRead= */ 0.6,
          new PendingRefunds(0.15, 0.4, 350 * VirtualTimeScheduler.MILLI));

  public static final PaymentMix RACES =
      new PaymentMix(
          /* stagesRaces= */ true,
          /* plainPayer= */ 0.8,
          /* delivery= */ 0.5,
          /* localMethod= */ 0.7,
          /* namedScreen= */ 0.9,
          /* promptRead= */ 0.2,
          new PendingRefunds(0.7, 0.8, 1_400 * VirtualTimeScheduler.MILLI));
}
