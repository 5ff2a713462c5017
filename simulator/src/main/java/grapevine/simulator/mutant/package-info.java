/**
 * Deliberate bugs, which the checkers must catch. Each is a text file, {@code mutants/NAME.mutant},
 * and {@code mutants/index} lists its name (see {@link grapevine.simulator.mutant.MutantIndex}):
 *
 * <pre>
 * # What is broken, and what goes wrong because of it.
 * rule R10 (or an invariant, such as I22)
 * caught by scenario NAME (may be left out: then a seed must catch it)
 *
 * in protocol/src/main/java/grapevine/protocol/RecordExecutor.java
 * -whole lines, which must occur exactly once in that file
 * +lines that replace them
 * </pre>
 *
 * <p>A file may have more than one edit, and a mutant more than one file.
 */
package grapevine.simulator.mutant;
