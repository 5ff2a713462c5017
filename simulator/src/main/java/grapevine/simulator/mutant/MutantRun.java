package grapevine.simulator.mutant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Runs a mutant until a seed or scenario catches it. The same seed or scenario must pass with the
 * original sources, or its failure would not prove that it detects the mutant.
 */
public final class MutantRun {
  public static final long SEEDS_MAX = 300;

  private static final String SEED_CHECK = "grapevine.simulator.SeedCheck";
  private static final String SCENARIO_CHECK = "grapevine.simulator.scenario.ScenarioCheck";
  private static final String SEED_PAGE = "grapevine.simulator.SeedDiagramPage";
  private static final String SCENARIO_PAGE = "grapevine.simulator.scenario.ScenarioDiagramPage";

  private static final String ERASURES = "$Erasures";
  private static final String KITCHENS = "$Kitchens";
  private static final String PAYMENTS = "$Payments";
  private static final String UPKEEP = "$Upkeep";

  private final MutantCompiler compiler;
  private final MutantIndex index;
  private final long seedsMax;
  private final String seedCheck;
  private final String scenarioCheck;
  // By check and seed: what is wrong with the original sources. Many mutants are caught by the same
  // seed.
  private final Map<String, Optional<String>> originals = new ConcurrentHashMap<>();

  public MutantRun(MutantCompiler compiler, long seedsMax) {
    this(compiler, MutantIndex.bundled(), seedsMax, SEED_CHECK, SCENARIO_CHECK);
  }

  MutantRun(
      MutantCompiler compiler,
      MutantIndex index,
      long seedsMax,
      String seedCheck,
      String scenarioCheck) {
    this.index = index;
    this.compiler = compiler;
    this.seedsMax = seedsMax;
    this.seedCheck = seedCheck;
    this.scenarioCheck = scenarioCheck;
  }

  /**
   * Runs mutants on several threads, and returns their results in the same sequence.
   *
   * @param onResult gets each result in that sequence, on the caller's thread
   */
  public List<MutantResult> runAll(List<String> names, int threads, Consumer<MutantResult> onResult)
      throws InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<MutantResult>> runs =
          names.stream().map(name -> pool.submit(() -> run(Mutant.named(name)))).toList();
      List<MutantResult> results = new ArrayList<>();
      for (Future<MutantResult> run : runs) {
        results.add(run.get());
        onResult.accept(run.get());
      }
      return results;
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof MutantRefusedException refused
          ? refused
          : new IllegalStateException(failed.getCause());
    } finally {
      pool.shutdownNow();
    }
  }

  /** Runs a mutant with classes of its own, so that it does not affect anything else. */
  public MutantResult run(Mutant mutant) {
    ClassLoader original = MutantRun.class.getClassLoader();
    ClassLoader mutated = new MutantClassLoader(compiler.compile(mutant), original);
    Optional<MutantResult.Catch> caught =
        mutant.scenario().isPresent()
            ? byScenario(mutant, mutated, original)
            : bySeed(mutant, mutated, original);
    return new MutantResult(mutant, caught);
  }

  /** A web page with the run that has caught the mutant. */
  @SuppressWarnings("unchecked")
  public String page(Mutant mutant, MutantResult.Catch caught) {
    ClassLoader mutated =
        new MutantClassLoader(compiler.compile(mutant), MutantRun.class.getClassLoader());
    if (mutant.scenario().isPresent()) {
      Function<String, String> page =
          (Function<String, String>) newInstance(mutated, SCENARIO_PAGE);
      return page.apply(mutant.scenario().get());
    }
    LongFunction<String> page =
        (LongFunction<String>) newInstance(mutated, forRunsOf(mutant, SEED_PAGE));
    return page.apply(caught.seed().orElseThrow());
  }

  private Optional<MutantResult.Catch> bySeed(
      Mutant mutant, ClassLoader mutated, ClassLoader original) {
    String check = mutant.isOfPayments() ? seedCheck + PAYMENTS : forRunsOf(mutant, seedCheck);
    LongStream hint = index.hint(mutant.name()).stream();
    for (long seed :
        LongStream.concat(hint, LongStream.rangeClosed(1, seedsMax)).distinct().toArray()) {
      Optional<String> wrong = whatIsWrong(mutated, check, seed);
      if (wrong.isPresent()) {
        requirePass(
            mutant,
            "seed " + seed,
            originals.computeIfAbsent(
                check + " " + seed, same -> whatIsWrong(original, check, seed)));
        String[] parts = wrong.get().split(": ", 2);
        return Optional.of(
            new MutantResult.Catch(
                OptionalLong.of(seed), parts[0], parts.length > 1 ? parts[1] : ""));
      }
    }
    return Optional.empty();
  }

  private Optional<MutantResult.Catch> byScenario(
      Mutant mutant, ClassLoader mutated, ClassLoader original) {
    String name = mutant.scenario().orElseThrow();
    requirePass(mutant, "scenario " + name, whatIsWrong(original, name));
    return whatIsWrong(mutated, name)
        .map(difference -> new MutantResult.Catch(OptionalLong.empty(), name, difference));
  }

  private static String forRunsOf(Mutant mutant, String className) {
    if (mutant.isOfUpkeep()) {
      return className + UPKEEP;
    }
    return className + (mutant.isOfErasures() ? ERASURES : mutant.isOfKitchens() ? KITCHENS : "");
  }

  private static void requirePass(Mutant mutant, String by, Optional<String> original) {
    if (original.isPresent()) {
      throw new MutantRefusedException(
          mutant.name(), by + " fails with the original sources too: " + original.get());
    }
  }

  @SuppressWarnings("unchecked")
  private Optional<String> whatIsWrong(ClassLoader loader, String className, long seed) {
    LongFunction<String> check = (LongFunction<String>) newInstance(loader, className);
    return verdict(() -> check.apply(seed));
  }

  @SuppressWarnings("unchecked")
  private Optional<String> whatIsWrong(ClassLoader loader, String scenario) {
    Function<String, String> check = (Function<String, String>) newInstance(loader, scenarioCheck);
    return verdict(() -> check.apply(scenario));
  }

  private static Optional<String> verdict(Supplier<String> check) {
    try {
      return Optional.ofNullable(check.get());
    } catch (RuntimeException | AssertionError e) {
      return Optional.of(e.getClass().getSimpleName() + ": " + e.getMessage());
    }
  }

  private static Object newInstance(ClassLoader loader, String className) {
    try {
      return loader.loadClass(className).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot make a " + className, e);
    }
  }
}
