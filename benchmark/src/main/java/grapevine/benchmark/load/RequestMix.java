package grapevine.benchmark.load;

import java.util.SplittableRandom;

/** Which kinds of requests a run sends. */
public enum RequestMix {
  /** New orders only. */
  PLACE,
  /** Each customer reads their newest order. */
  READ,
  /** Both kinds, equally often and at random. */
  MIXED;

  RequestKind draw(SplittableRandom random) {
    return switch (this) {
      case PLACE -> RequestKind.PLACE;
      case READ -> RequestKind.READ;
      case MIXED -> random.nextBoolean() ? RequestKind.PLACE : RequestKind.READ;
    };
  }

  /** Whether customers read, and so need an order before the run begins. */
  public boolean reads() {
    return this != PLACE;
  }
}
