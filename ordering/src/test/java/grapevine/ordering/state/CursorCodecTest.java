package grapevine.ordering.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import grapevine.ordering.state.CursorCodec.ScanPosition;
import grapevine.ordering.state.CursorCodec.Tag;
import grapevine.protocol.CallId;
import org.junit.jupiter.api.Test;

/** The literals are in the formats that released versions give out. Never change them. */
class CursorCodecTest {
  private static final String RELEASED = "bzEAAAGjGFxQAAEjRWeJq83v__________4";
  private static final ListCursor POSITION =
      new ListCursor(1_800_000_000_000L, new CallId(0x0123456789abcdefL, -2));

  @Test
  void a_released_list_cursor_is_still_read_and_written() {
    assertThat(CursorCodec.decode(RELEASED)).isEqualTo(POSITION);
    assertThat(CursorCodec.encode(POSITION)).isEqualTo(RELEASED);
  }

  @Test
  void released_cursors_with_a_letter_are_still_read() {
    assertThat(CursorCodec.decode(Tag.NOTICES, "n" + RELEASED)).isEqualTo(POSITION);
    assertThat(CursorCodec.decode(Tag.THREAD, "t" + RELEASED)).isEqualTo(POSITION);
    assertThat(CursorCodec.decode(Tag.INBOX, "i" + RELEASED)).isEqualTo(POSITION);
    assertThat(CursorCodec.decode(Tag.REVIEWS, "r" + RELEASED)).isEqualTo(POSITION);
  }

  @Test
  void a_released_voucher_cursor_is_still_read_and_written() {
    assertThat(CursorCodec.decodeVoucherNumber("v17")).isEqualTo(17);
    assertThat(CursorCodec.encodeVoucherNumber(17)).isEqualTo("v17");
  }

  @Test
  void released_scan_cursors_are_still_read_and_written() {
    ScanPosition within = new ScanPosition("vine", POSITION);
    ScanPosition atStart = new ScanPosition("vine", null);

    assertThat(CursorCodec.decodeScan(RELEASED + ".vine")).isEqualTo(within);
    assertThat(CursorCodec.encodeScan(within)).isEqualTo(RELEASED + ".vine");
    assertThat(CursorCodec.decodeScan(".vine")).isEqualTo(atStart);
    assertThat(CursorCodec.encodeScan(atStart)).isEqualTo(".vine");
  }

  @Test
  void a_cursor_of_a_different_list_is_refused() {
    assertThatThrownBy(() -> CursorCodec.decode(Tag.INBOX, "n" + RELEASED))
        .isInstanceOf(CursorCodec.Refused.class);
    assertThatThrownBy(() -> CursorCodec.decode("v17")).isInstanceOf(CursorCodec.Refused.class);
    assertThatThrownBy(() -> CursorCodec.decodeVoucherNumber(RELEASED))
        .isInstanceOf(CursorCodec.Refused.class);
    assertThatThrownBy(() -> CursorCodec.decodeScan(RELEASED))
        .isInstanceOf(CursorCodec.Refused.class);
  }
}
