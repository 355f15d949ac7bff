package org.martlet.control.layout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.martlet.control.layout.Layouts.at;
import static org.martlet.control.layout.Layouts.machine;
import static org.martlet.control.layout.Layouts.objects;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.PartitionId;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.ring.RingFile;

class LayoutFormatTest {
  private static String golden() throws IOException {
    return golden(1);
  }

  private static String golden(int version) throws IOException {
    try (InputStream in =
        LayoutFormatTest.class.getResourceAsStream("/golden/layout-" + version + ".json")) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static Layout read(String text) {
    return LayoutFormat.read(text.getBytes(UTF_8));
  }

  @Test
  void theGoldenRecordOfVersion1SaysWhatItSaid() throws IOException {
    Layout layout = read(golden());

    assertThat(layout.revision()).isEqualTo(7);
    assertThat(Pending.of(layout).lines())
        .containsExactly(
            "drain and remove machine 10.0.0.1",
            "drop dead disk d2 of 10.0.0.2",
            "change the share of disk d1 of 10.0.0.3",
            "add machine store4.example:7200");
    assertThat(layout.named("10.0.0.2").zone()).isEqualTo(new Zone("rack2", 1, 2));
    assertThat(layout.named("store4.example").proxy().orElseThrow().plain()).isTrue();
    assertThat(objects(layout).ring().primaries(new PartitionId(0)))
        .extracting(RingDevice::address)
        .containsExactlyInAnyOrder("10.0.0.1:6200", "10.0.0.2:6200", "10.0.0.3:6200");
  }

  @Test
  void theGoldenRecordOfVersion2HasItsPolicy() throws IOException {
    Layout layout = read(golden(2));

    assertThat(layout.policies())
        .containsExactly(new AddedPolicy(1, "ec-2-2", new Scheme(2, 2), "STANDARD_IA", true, true));
    assertThat(Pending.of(layout).lines()).isEmpty();
  }

  @Test
  void theGoldenRecordOfVersion3HasItsRegion() throws IOException {
    assertThat(read(golden(3)).members().getFirst().zone().regionName()).contains("west");
  }

  /// The bytes of a builder depend on the compressor.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void itIsWrittenAsItWas(int version) throws IOException {
    String written = new String(LayoutFormat.write(read(golden(version))), UTF_8);
    String builder = "\"builder\" : \".*\"";

    assertThat(written.replaceAll(builder, "")).isEqualTo(golden(version).replaceAll(builder, ""));
    assertThat(LayoutFormat.same(read(written), read(golden(version)))).isTrue();
  }

  @Test
  void aByteOrderMarkAndOtherLineEndsAreRead() throws IOException {
    assertThat(read("\uFEFF" + golden().replace("\n", "\r\n")).revision()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "format",
        "version",
        "revision",
        "policies",
        "presence",
        "weights",
        "open",
        "account"
      })
  void aMissingFieldIsNamed(String key) {
    assertThatThrownBy(() -> read(golden(2).replace('"' + key + "\" :", "\"other\" :")))
        .hasMessage("\"%s\" is missing or has a wrong value", key);
  }

  @Test
  void aLaterVersionIsRefused() {
    assertThatThrownBy(() -> read(golden().replace("\"version\" : 1", "\"version\" : 5")))
        .hasMessageContaining("upgrade Martlet");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  @Tag("slow")
  void damageIsRefusedWithAMessageOrHarmless(int version) throws IOException {
    List<String> values = List.of("", "-1", "null", "[]", "{}", "\"\"", "1e999", "9".repeat(30));
    List<String> lines = golden(version).lines().toList();
    Random random = new Random(1);
    for (int i = 0; i < 300; i++) {
      String[] changed = lines.toArray(String[]::new);
      int line = random.nextInt(changed.length);
      changed[line] =
          i % 3 == 0
              ? new StringBuilder(changed[line])
                  .deleteCharAt(random.nextInt(changed[line].length()))
                  .toString()
              : changed[line].replaceFirst(": [^,{\\[]+", ": " + values.get(random.nextInt(8)));
      Throwable thrown = catchThrowable(() -> read(String.join("\n", changed)));
      if (thrown != null) {
        assertThat(thrown).as(changed[line]).isInstanceOf(IllegalArgumentException.class);
      }
    }
  }

  @Test
  void onlyALoneMachineChangesItsCopyAndItsRingsFollow(@TempDir Path rings) throws Exception {
    LayoutFile file = new LayoutFile(rings);
    assertThat(file.read()).isEmpty();
    file.install(Layouts.of(1));

    assertThat(file.changeAlone(layout -> layout.with(machine(1, "", 1))).revision()).isEqualTo(1);
    file.changeAlone(layout -> layout.replacing(at(1), machine(2, "", 1)));
    assertThat(file.read().orElseThrow().revision()).isEqualTo(2);
    assertThat(RingFile.read(rings.resolve("account.ring.gz")).devices())
        .extracting(RingDevice::address)
        .containsExactly("10.0.0.2:6202");

    file.changeAlone(layout -> layout.with(machine(3, "", 1)));
    assertThatThrownBy(() -> file.changeAlone(layout -> layout.wanting(2)))
        .hasMessageContaining("other machines");
  }
}
