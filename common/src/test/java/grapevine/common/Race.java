package grapevine.common;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Steps that run at the same time, each on its own thread, and a check of what they leave behind.
 * Lincheck's model checker decides where the threads switch. It tries the same interleavings in
 * every run, those with few switches first, and prints the one that fails. It does not reorder
 * memory accesses, so it misses a forgotten {@code volatile}. Use JUnit's assertions, because
 * Lincheck calls {@code equals} on AssertJ's, which throws.
 *
 * <p>{@code Lincheck.runConcurrentTest} would be shorter, but it also explores the setup and the
 * libraries, and it fails if a busy machine delays one run by 30 seconds.
 */
@NullMarked
public final class Race {
  /** Thread-safe libraries. Each call is one step. */
  private static final Pattern ATOMIC =
      Pattern.compile(
          "com\\.github\\.benmanes\\..*|java\\.util\\.concurrent\\.(ConcurrentHashMap|ArrayBlockingQueue).*");

  /** No thread switches inside these, because Lincheck slows down with each object that it sees. */
  private static final Pattern UNEXPLORED =
      Pattern.compile(
          "java\\.util\\.(stream\\..*|[A-Z].*)|java\\.time\\..*|org\\.junit\\..*|grapevine\\.(protocol\\..*|common\\.Json)");

  /** Static, because Lincheck makes each {@link Run} with a constructor without arguments. */
  private static volatile @Nullable Supplier<Race> current;

  private final Runnable[] steps;
  private final Runnable check;

  private Race(Runnable[] steps, Runnable check) {
    this.steps = steps;
    this.check = check;
  }

  public static Race of(Runnable... steps) {
    return new Race(steps, () -> {});
  }

  /** The check runs when all steps have ended. */
  public Race then(Runnable newCheck) {
    return new Race(steps, newCheck);
  }

  /**
   * Fails if a step or the check throws, or if the threads block each other.
   *
   * @param setup makes new objects for each interleaving
   */
  public static synchronized void explore(int interleavings, Supplier<Race> setup) {
    List<List<Actor>> threads = new ArrayList<>();
    for (int step = 0; step < setup.get().steps.length; step++) {
      threads.add(List.of(new Actor(method("step", int.class), List.of(step))));
    }
    current = setup;
    new ModelCheckingOptions()
        .iterations(0)
        .addCustomScenario(
            new ExecutionScenario(
                List.of(), threads, List.of(new Actor(method("check"), List.of())), null))
        .invocationsPerIteration(interleavings)
        .invocationTimeout$lincheck(TimeUnit.MINUTES.toMillis(5))
        .minimizeFailedScenario(false)
        .verifier(EpsilonVerifier.class)
        .addGuarantee(forClasses(ATOMIC.asMatchPredicate()::test).allMethods().treatAsAtomic())
        .addGuarantee(
            forClasses(UNEXPLORED.asMatchPredicate()::test)
                .methods((String name) -> !name.equals("forEach"))
                .ignore())
        .addGuarantee(forClasses(Run.class.getName()).methods("checkUnexplored").ignore())
        .check(Run.class);
  }

  private static Method method(String name, Class<?>... parameters) {
    try {
      return Run.class.getMethod(name, parameters);
    } catch (NoSuchMethodException e) {
      throw new LinkageError(name, e);
    }
  }

  /** One interleaving. Lincheck takes a step's exception for a result, so it is thrown later. */
  public static final class Run {
    private final Race race = Objects.requireNonNull(current).get();
    private volatile @Nullable Throwable failure;

    public void step(int index) {
      attempt(race.steps[index]);
    }

    public void check() {
      checkUnexplored();
    }

    @Validate
    public void validate() {
      if (failure != null) {
        throw new AssertionError(failure);
      }
    }

    private void checkUnexplored() {
      if (failure == null) {
        attempt(race.check);
      }
    }

    private void attempt(Runnable work) {
      try {
        work.run();
      } catch (RuntimeException | AssertionError e) {
        failure = e;
      }
    }
  }
}
