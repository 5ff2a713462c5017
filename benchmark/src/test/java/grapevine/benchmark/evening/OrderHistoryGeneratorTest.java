package grapevine.benchmark.evening;

import static org.assertj.core.api.Assertions.assertThat;

import grapevine.common.Json;
import grapevine.common.release.FeatureLevel;
import grapevine.ordering.Operation;
import grapevine.ordering.accounts.ApproveCourier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderHistoryGeneratorTest {
  private final SyntheticCountry country =
      new SyntheticCountry(new DataSetSizes(1, 1, 3, 2, 2, null));

  @Test
  void all_couriers_are_approved_because_the_cluster_has_no_demo() throws IOException {
    assertThat(written(FeatureLevel.SIXTH))
        .filteredOn(ApproveCourier.class::isInstance)
        .hasSize(3)
        .containsExactlyElementsOf(
            country.couriers.stream()
                .map(courier -> new ApproveCourier(courier.account().id(), true))
                .toList());
  }

  @Test
  void an_earlier_release_gets_nothing_that_it_cannot_read() throws IOException {
    assertThat(written(5)).isNotEmpty().allMatch(operation -> operation.level() <= 5);
  }

  private List<Operation> written(int level) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new OrderHistoryGenerator(country, level, bytes).write(1_800_000_000_000L);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    List<Operation> operations = new ArrayList<>();
    while (in.readByte() != 'E') {
      in.skipNBytes(2L * Long.BYTES); // the call id
      operations.add(Json.read(in.readNBytes(in.readInt()), Operation.class));
    }
    return operations;
  }
}
