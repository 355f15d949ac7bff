package org.martlet.common.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.martlet.common.protocol.SegmentNames.Name;

class ManifestAppendixTest {
  private static final byte[] MANIFEST =
      """
      [{"name": "/c_segments/a/1", "bytes": 5, "hash": "5d41402abc4b2a76b9719d911017c592", \
      "range": "1-2", "checksum": "CRC32 NhCmhg=="}, {"data": "c2VjcmV0"}, \
      {"name": "/c/Gr\\u00f6\\u00dfe \\"2\\"", "bytes": 7, "hash": "x", "sub_slo": true}]\
      """
          .getBytes(UTF_8);

  private static byte[] golden() throws IOException {
    try (InputStream in = ManifestAppendix.class.getResourceAsStream("manifest-appendix-1.bin")) {
      return in.readAllBytes();
    }
  }

  private static List<Name> names(byte[] appendix) throws IOException {
    int end = appendix.length;
    byte[] footer = Arrays.copyOfRange(appendix, end - ManifestAppendix.FOOTER_BYTES, end);
    List<Name> names = new ArrayList<>();
    SegmentNames.read(
        new ByteArrayInputStream(appendix), ManifestAppendix.listLength(footer), names::add);
    return names;
  }

  @Test
  void theGoldenFileNamesItsSegments() throws IOException {
    assertThat(names(golden()))
        .containsExactly(new Name("c_segments", "a/1", false), new Name("c", "Größe \"2\"", true));
  }

  @Test
  void hasOnlyTheNamesWhereverTheManifestIsDivided() throws IOException {
    byte[] golden = golden();
    for (int cut = 0; cut <= MANIFEST.length; cut++) {
      ManifestAppendix appendix = new ManifestAppendix();
      appendix.feed(ByteBuffer.wrap(MANIFEST, 0, cut));
      appendix.feed(ByteBuffer.wrap(MANIFEST, cut, MANIFEST.length - cut));
      assertThat(appendix.finish()).as("divided at %d", cut).isEqualTo(golden);
    }
  }

  @Test
  void aLongListKeepsEveryCharacter() throws IOException {
    String entry = "{\"name\": \"/c/\\ud83d\\ude00\\u20ac\\u00f6\\n\\u0001\\\\xy\"}";
    byte[] manifest = Collections.nCopies(10_000, entry).toString().getBytes(UTF_8);

    assertThat(names(ManifestAppendix.of(manifest)))
        .isEqualTo(Collections.nCopies(10_000, new Name("c", "😀€ö\n\1\\xy", false)));
  }

  @Test
  void whatIsNoWholeManifestIsRefusedAndNotQuoted() {
    List<String> texts =
        new ArrayList<>(List.of("{}", "[1]", "[{}]", "[][]", "[{\"name\":\"c/o\"}]", "[secret]"));
    for (int cut = 0; cut < MANIFEST.length; cut++) {
      texts.add(new String(MANIFEST, 0, cut, UTF_8));
    }
    for (String text : texts) {
      assertThatIOException()
          .as(text)
          .isThrownBy(() -> ManifestAppendix.of(text.getBytes(UTF_8)))
          .withMessageNotContaining("secret")
          .withNoCause();
    }
  }

  @Test
  void aChangedByteIsRefusedOrLosesNoEntry() throws IOException {
    Random random = new Random(1);
    byte[] golden = golden();
    for (int i = 0; i < 3000; i++) {
      byte[] changed = golden.clone();
      changed[random.nextInt(changed.length)] = (byte) random.nextInt();
      try {
        assertThat(names(changed)).hasSize(2);
      } catch (IOException refused) {
        assertThat(changed).isNotEqualTo(golden);
      }
    }
  }
}
