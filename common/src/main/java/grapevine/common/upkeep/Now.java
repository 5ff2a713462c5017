package grapevine.common.upkeep;

/**
 * Both clocks of a machine, read at one moment.
 *
 * @param millis the time of day, which can be wrong and can jump
 * @param nanos never goes back, but may stand still while the machine is suspended
 */
public record Now(long millis, long nanos) {}
