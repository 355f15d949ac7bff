package org.martlet.proxyserver.s3.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.lifecycle.Days;
import org.martlet.common.model.Timestamp;
import org.martlet.jobs.inventory.Inventory;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.xml.XmlWriter;

class InventoryReaderTest {
  private static final String ROOT =
      "<InventoryConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">";

  private static final String FULL =
      "<Id>all-1</Id><IsEnabled>true</IsEnabled><Destination><S3BucketDestination>"
          + "<AccountId>AUTH_a</AccountId><Bucket>arn:aws:s3:::reports</Bucket>"
          + "<Format>CSV</Format><Prefix> ü&amp;/</Prefix></S3BucketDestination></Destination>"
          + "<Schedule><Frequency>Weekly</Frequency></Schedule>"
          + "<IncludedObjectVersions>All</IncludedObjectVersions>"
          + "<OptionalFields><Field>ETag</Field><Field>Size</Field></OptionalFields>"
          + "<Filter><Prefix>logs/</Prefix></Filter>";

  private static final String SHORT =
      "<Id>b</Id><IsEnabled>false</IsEnabled><Destination><S3BucketDestination>"
          + "<Bucket>arn:aws:s3:::reports</Bucket><Format>CSV</Format></S3BucketDestination>"
          + "</Destination><Schedule><Frequency>Daily</Frequency></Schedule>"
          + "<IncludedObjectVersions>Current</IncludedObjectVersions>";

  private static byte[] document(String content) {
    return (ROOT + content + "</InventoryConfiguration>").getBytes(StandardCharsets.UTF_8);
  }

  private static Inventory read(String content) {
    return InventoryReader.read(document(content), "AUTH_a", "a:ann");
  }

  private static String written(Inventory inventory) {
    XmlWriter out = XmlWriter.answer("InventoryConfiguration");
    String text = new String(InventoryWriter.write(inventory, out).bytes(), StandardCharsets.UTF_8);
    return text.substring(text.indexOf(ROOT) + ROOT.length(), text.lastIndexOf("</"));
  }

  @Test
  void inventoriesComeBackAsTheyWerePut() {
    for (String content : new String[] {FULL, SHORT}) {
      Inventory read = read(content);
      Inventory stored = Inventory.parse(read.stored());
      assertThat(stored).isEqualTo(read);
      assertThat(stored.stored()).isEqualTo(read.stored()).isASCII();
      assertThat(written(stored)).isEqualTo(content);
    }
  }

  @ParameterizedTest
  @CsvSource({"<SSE-S3></SSE-S3>,sse=true", "<SSE-KMS><KeyId>pay</KeyId></SSE-KMS>,kms=pay"})
  void theEncryptionOfReportsIsStored(String element, String field) {
    String content =
        SHORT.replace("</Format>", "</Format><Encryption>" + element + "</Encryption>");
    String stored =
        "id=b&on=false&bucket=reports&" + field + "&weekly=false&versions=false&fields=&by=a%3Aann";
    assertThat(read(content).stored()).isEqualTo(stored);
    assertThat(written(Inventory.parse(stored))).isEqualTo(content);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<Format>CSV|<Format>ORC|NotImplemented",
        "<Format>CSV|<Format>Parquet|NotImplemented",
        "<Format>CSV|<Format>XLS|MalformedXML",
        "<Format>|<Encryption><SSE-KMS/></Encryption><Format>|MalformedXML",
        "<Format>|<Encryption><SSE-S3/><SSE-KMS><KeyId>k</KeyId></SSE-KMS></Encryption><Format>|MalformedXML",
        "<Field>Size|<Field>ChecksumAlgorithm|NotImplemented",
        "<Field>Size|<Field>Colour|MalformedXML",
        "<Field>Size|<Field>ETag|MalformedXML",
        "AUTH_a|AUTH_b|InvalidArgument",
        "arn:aws:s3:::reports|reports|InvalidArgument",
        "all-1|all 1|InvalidArgument",
        "Weekly|Hourly|MalformedXML",
        "<IsEnabled>true</IsEnabled>|''|MalformedXML",
        "<Filter>|<Owner/><Filter>|MalformedXML",
      })
  void whatIsNotPossibleIsRefused(String part, String other, String code) {
    assertThatThrownBy(() -> read(FULL.replace(part, other)))
        .isInstanceOfSatisfying(
            S3Exception.class,
            problem -> {
              assertThat(problem.code().text()).isEqualTo(code);
              assertThat(problem.text()).isNotEmpty();
            });
  }

  /// Whatever comes is read or refused, and what is read can be stored.
  @Test
  void brokenDocumentsAreRefused() {
    Random random = new Random(19);
    for (int i = 0; i < 3000; i++) {
      byte[] bad = document(FULL);
      for (int change = random.nextInt(3); change >= 0; change--) {
        bad[random.nextInt(bad.length)] = (byte) (random.nextBoolean() ? '<' : random.nextInt());
      }
      try {
        Inventory read = InventoryReader.read(bad, "AUTH_a", "a:ann");
        assertThat(Inventory.parse(read.stored())).isEqualTo(read);
      } catch (S3Exception refused) {
        assertThat(refused.text()).isNotEmpty();
      }
    }
  }

  @Test
  void weeksBeginOnSundays() {
    Inventory weekly = read(FULL);
    Inventory daily = read(SHORT);
    long sunday = Days.of(Timestamp.parse("1798329600.00000"));
    assertThat(weekly.isDue(sunday - 1, sunday)).isTrue();
    assertThat(weekly.isDue(sunday - 1, sunday + 6)).isTrue();
    assertThat(weekly.isDue(sunday, sunday + 6)).isFalse();
    assertThat(weekly.isDue(sunday, sunday + 7)).isTrue();
    assertThat(daily.isDue(sunday, sunday)).isFalse();
    assertThat(daily.isDue(sunday, sunday + 1)).isTrue();
  }

  @Test
  void whatALaterReleaseStoredIsNotUnderstood() {
    String stored = read(SHORT).stored();
    assertThatThrownBy(() -> Inventory.parse(stored + "&format=ORC"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("format");
    assertThatThrownBy(() -> Inventory.parse(stored.replace("fields=", "fields=Colour")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Colour");
  }
}
