package grapevine.ordering.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllergyMentionDetectorTest {
  @Test
  void words_of_allergy_are_found_however_they_are_written() {
    for (String text :
        new String[] {
          "I am allergic to milk",
          "PEANUT ALLERGY!",
          "she is alergic",
          "lactose intolerant",
          "Coeliac, please take care",
          "celiac",
          "danger of anaphylaxis",
          "has an EpiPen",
          "the EPI-PEN is in her bag",
          "must be nut free",
          "gluten-free\nplease",
          "Dairyfree",
          "No nuts pls",
          "no onions or sesame",
          "without egg",
          "Ik heb coeliakie",
          "Graag glutenvrij",
          "geen pinda's",
          "Zöliakie",
          "Laktoseunverträglichkeit",
          "bitte ohne Nüsse",
          "pas d'arachides",
          "sans œufs",
          "soy celíaca",
          "sin frutos secos",
          "そばｱﾚﾙｷﾞｰです",
          "卵抜きでお願いします",
          "he can't have any milk",
          "she can’t eat peanuts"
        }) {
      assertThat(AllergyMentionDetector.isIn(text)).as(text).isTrue();
    }
  }

  @Test
  void other_wishes_are_no_allergy() {
    for (String text :
        new String[] {
          null,
          "",
          "No onions",
          "Ring twice",
          "zonder ui",
          "ohne Eis",
          "sans oignons",
          "わさび抜き",
          "Free delivery?",
          "nuts are fine",
          "No onions. Extra egg",
          "No 4 Fisher Row"
        }) {
      assertThat(AllergyMentionDetector.isIn(text)).as(text).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "花生过敏",
        "對花生過敏",
        "عندي حساسية من المكسرات",
        "Аллергия на орехи",
        "Fıstık alerjisi var"
      })
  void staff_can_name_an_allergy_in_the_cooks_language(String note) {
    assertThat(AllergyMentionDetector.isIn(note)).isTrue();
  }
}
