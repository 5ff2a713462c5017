package grapevine.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How a form's changes are merged with those of others. The rules are pure, so they run in Node.
 */
@NullMarked
class ThreeWayTest {
  private static final Path RULES =
      Path.of("../frontend/src/main/resources/web/shared/three-way.js");

  /** Each case has its rule, and then the opened, typed, current and merged value. */
  private static final String CASES =
      """
      const QUESTION = 'a question';
      const [a, b, c, d] = ['a', 'b', 'c', 'd'].map(name => ({name, fee: 1}));
      const dearer = row => ({...row, fee: 2});
      [
        ['changes of different fields are both kept', {x: 1, y: 1}, {x: 2, y: 1}, {x: 1, y: 2}, {x: 2, y: 2}],
        ['the same change is no question', {x: 1}, {x: 2}, {x: 2}, {x: 2}],
        ['different changes of a field are a question', {x: 1}, {x: 2}, {x: 3}, QUESTION],
        ['a removed field stays removed', {x: 1, y: 1}, {x: 2, y: 1}, {x: 1}, {x: 2}],
        ['null is like a missing field', {}, {r: {x: 1, y: null}}, {r: {x: null, y: 2}}, {r: {x: 1, y: 2}}],
        ['so is an empty text', {}, {r: {x: 'a'}}, {r: {x: '', y: 2}}, {r: {x: 'a', y: 2}}],
        ['two types are not mixed', {type: 'P', max: 1}, {type: 'A'}, {type: 'P', max: 1, min: 2}, QUESTION],
        ['two lists of words are a question', [], ['milk'], ['nuts'], QUESTION],
        ['both may add or remove an allergen', {allergens: ['soya', 'eggs']}, {allergens: ['eggs', 'milk']}, {allergens: ['soya', 'eggs', 'nuts']}, {allergens: ['eggs', 'milk', 'nuts']}],
        ['other lists of words are not merged', {diet: []}, {diet: ['vegan']}, {diet: ['halal']}, QUESTION],
        ['rows without a name are not matched', [{x: 1}, {x: 2}], [{x: 3}, {x: 2}], [{x: 1}, {x: 4}], QUESTION],
        ['neither are rows with the same name', [a, a], [dearer(a), a], [a, dearer(a)], QUESTION],
        ['changes of different rows are both kept', [a, b], [dearer(a), b], [a, dearer(b)], [dearer(a), dearer(b)]],
        ['both may add a row', [a], [a, b], [c, a], [c, a, b]],
        ['both may remove a row', [a, b, c], [b, c], [a, b], [b]],
        ['removing a changed row is a question', [a, b], [a], [a, dearer(b)], QUESTION],
        ['two new names of a row are a question', [a, b], [a, c], [a, d], QUESTION],
        ['a row with an id can be renamed', [{id: 1, ...a}], [{id: 1, ...b}], [{id: 1, ...dearer(a)}], [{id: 1, ...dearer(b)}]],
        ['a new order keeps a new row', [a, b], [b, a], [a, c, b], [b, a, c]],
        ['two new orders are a question', [a, b, c], [b, a, c], [a, c, b], QUESTION],
        ['a save that is repeated adds its row once', [a], [a, b], [a, {id: 7, ...b}], [a, {id: 7, ...b}]],
      ].forEach(([rule, opened, typed, current, expected]) => {
        const {merged, hasConflict} = merge(opened, typed, current, {wordSets: ['allergens']});
        const result = hasConflict ? QUESTION : merged;
        console.log(isSame(result, expected) ? 'holds' : `${rule}: ${JSON.stringify(result)}`);
      });
      """;

  @Test
  void both_changes_are_kept_or_the_person_is_asked(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("rules.mjs"), Files.readString(RULES) + CASES);

    assertThat(new NodeProgram(folder, "rules.mjs").run("")).containsOnly("holds");
  }
}
