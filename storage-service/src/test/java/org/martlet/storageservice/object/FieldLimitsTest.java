package org.martlet.storageservice.object;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;

class FieldLimitsTest {
  private static final ObjectPath PATH = ObjectPath.object("a", "c", "o");

  /// Each name has 18 bytes.
  private static Headers metadata(int count, int valueBytes) {
    Headers fields = new Headers();
    IntStream.range(1000, 1000 + count)
        .forEach(i -> fields.add("X-Object-Meta-" + i, "v".repeat(valueBytes)));
    return fields;
  }

  private static void assertRefused(ObjectPath path, Headers fields, String text) {
    assertThatThrownBy(() -> FieldLimits.check(path, fields)).hasMessage("INVALID: " + text);
  }

  @Test
  void whatTheClusterAddsDoesNotCount() {
    FieldLimits.check(
        PATH,
        metadata(1024, 46)
            .set(Attributes.DELETE_AT, "1")
            .set(Attributes.HIDE_AT, "1")
            .set(Attributes.DLO_MANIFEST, "c/p")
            .set(Attributes.LISTED_TYPE, "t".repeat(9000)));
  }

  @Test
  void aRefusalNamesTheLimit() {
    assertRefused(
        PATH,
        metadata(1024, 47),
        "The object's metadata has 66560 bytes. Shorten it to 65536 or fewer.");
    assertRefused(
        PATH,
        metadata(1025, 1),
        "The object's metadata has 1025 fields. Shorten it to 1024 or fewer.");
    assertRefused(
        PATH,
        metadata(1, 16_367),
        "The field X-Object-Meta-1000 has 16385 bytes. Shorten it to 16384 or fewer.");
  }

  @Test
  void aNameThatNoListingCanHaveIsRefused() {
    assertRefused(
        ObjectPath.object("a", "c", "\u00e9".repeat(4097)),
        new Headers(),
        "A name has 8194 bytes in its listing, which takes up to 8192.");
    assertRefused(
        ObjectPath.object("a", "c", "o\ud800"), new Headers(), "A name is not valid Unicode.");
  }
}
