package org.martlet.proxyserver.s3.answer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.storageservice.large.StaticLargeObjects;

class AttributesDocumentTest {
  private static final Headers OF_PARTS =
      Headers.of(
          "ETag",
          "\"0123456789abcdef0123456789abcdef-3\"",
          "Content-Length",
          "15000000",
          "X-Object-Sysmeta-Upload-Id",
          "u",
          "X-Object-Sysmeta-S3-Checksum",
          "SHA256 COMPOSITE abc=-3");

  private static String document(
      String wanted, Headers attributes, StaticLargeObjects.Part... parts) {
    Headers request = Headers.of("x-amz-object-attributes", wanted, "x-amz-max-parts", "2");
    return new String(
        AttributesDocument.of(
            AttributesDocument.wanted(request), attributes, PartsPage.in(request), List.of(parts)),
        StandardCharsets.UTF_8);
  }

  private static StaticLargeObjects.Part part(int number, String checksum) {
    return new StaticLargeObjects.Part(
        number, 5_000_000, Optional.of(checksum).filter(text -> !text.isEmpty()));
  }

  @Test
  void partsWithChecksumsAreListedByPage() {
    String one = "SHA256 FULL_OBJECT one=";
    assertThat(document("ObjectParts", OF_PARTS, part(1, one), part(2, one), part(3, one)))
        .contains(
            "<ObjectParts><IsTruncated>true</IsTruncated><MaxParts>2</MaxParts>"
                + "<NextPartNumberMarker>2</NextPartNumberMarker>"
                + "<PartNumberMarker>0</PartNumberMarker>"
                + "<Part><ChecksumSHA256>one=</ChecksumSHA256><PartNumber>1</PartNumber>"
                + "<Size>5000000</Size></Part><Part>")
        .contains("</Part><PartsCount>3</PartsCount></ObjectParts>")
        .doesNotContain("<PartNumber>3<");
    assertThat(document("ObjectParts", OF_PARTS, part(1, ""), part(2, "")))
        .contains("<ObjectParts><PartsCount>3</PartsCount></ObjectParts>");
    assertThatThrownBy(() -> PartsPage.in(Headers.of("x-amz-part-number-marker", "-1")))
        .isInstanceOf(S3Exception.class);
  }

  @Test
  void hasWhatWasAskedFor() {
    assertThat(document("ETag,ObjectParts, Checksum,StorageClass,ObjectSize", OF_PARTS))
        .contains("<ETag>0123456789abcdef0123456789abcdef-3</ETag>")
        .contains("<ChecksumSHA256>abc=</ChecksumSHA256><ChecksumType>COMPOSITE</ChecksumType>")
        .contains("<ObjectParts><PartsCount>3</PartsCount></ObjectParts>")
        .contains("<StorageClass>STANDARD</StorageClass><ObjectSize>15000000</ObjectSize>");
    assertThat(document("ObjectSize", OF_PARTS)).doesNotContain("ETag", "Parts", "Checksum");
  }

  @Test
  void anObjectThatIsNotOfPartsHasNone() {
    Headers plain = Headers.of("ETag", "\"0123456789abcdef0123456789abcdef\"");
    assertThat(document("ObjectParts,Checksum", plain)).doesNotContain("Parts>", "Checksum");
  }

  @Test
  void whatDoesNotExistIsRefused() {
    assertThatThrownBy(() -> document("ETag,Colour", OF_PARTS))
        .isInstanceOf(S3Exception.class)
        .hasMessageContaining("ObjectSize");
    assertThatThrownBy(() -> document(" ,", OF_PARTS))
        .isInstanceOf(S3Exception.class)
        .hasMessageContaining("missing or empty");
  }
}
