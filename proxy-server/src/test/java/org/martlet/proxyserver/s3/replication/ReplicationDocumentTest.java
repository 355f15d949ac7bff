package org.martlet.proxyserver.s3.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.mirror.MirrorRule;
import org.martlet.proxyserver.s3.error.S3Exception;

class ReplicationDocumentTest {
  private static final String RULES =
      """
    <Role>r</Role>
    <Rule><ID>tagged</ID><Priority>2</Priority>
    <Filter><And><Prefix>a/</Prefix><Tag><Key>k</Key><Value>v</Value></Tag></And></Filter>
    <Status>Enabled</Status>
    <DeleteMarkerReplication><Status>Disabled</Status></DeleteMarkerReplication>
    <ExistingObjectReplication><Status>Enabled</Status></ExistingObjectReplication>
    <SourceSelectionCriteria><SseKmsEncryptedObjects><Status>Enabled</Status></SseKmsEncryptedObjects>
    <ReplicaModifications><Status>Enabled</Status></ReplicaModifications></SourceSelectionCriteria>
    <Destination><Bucket>arn:martlet:replication::far:b</Bucket><StorageClass>STANDARD_IA</StorageClass>
    <AccessControlTranslation><Owner>Destination</Owner></AccessControlTranslation>
    <EncryptionConfiguration><ReplicaKmsKeyID>key</ReplicaKmsKeyID></EncryptionConfiguration>
    <ReplicationTime><Status>Disabled</Status><Time><Minutes>15</Minutes></Time></ReplicationTime>
    <Metrics><Status>Enabled</Status><EventThreshold><Minutes>15</Minutes></EventThreshold></Metrics></Destination></Rule>
    <Rule><ID>near</ID><Prefix>n</Prefix><Status>Disabled</Status>
    <Destination><Bucket>arn:aws:s3:::c</Bucket></Destination></Rule>
    <Rule><ID>old</ID><Prefix>a</Prefix><Status>Enabled</Status>
    <DeleteReplication><Status>Enabled</Status></DeleteReplication>
    <Destination><Bucket>arn:aws:s3:::far/b</Bucket></Destination></Rule>"""
          .replace("\n", "");

  private static Map<NamedDestination, List<MirrorRule>> read(String rules) {
    return ReplicationReader.read(
        ("<ReplicationConfiguration>" + rules + "</ReplicationConfiguration>").getBytes(UTF_8));
  }

  @Test
  void aDocumentComesBackAsItWasSent() {
    assertThat(new String(ReplicationWriter.write(read(RULES)).bytes(), UTF_8)).contains(RULES);
    assertThat(read(RULES).get(new NamedDestination("far", "", "b")))
        .extracting(rule -> rule.options().toString())
        .containsExactly("[EXISTING, REPLICA_CHANGES]", "[MARKERS, REMOVALS]");
    assertThat(read(RULES.replace("<And>", "<Prefix/><Tag/><And>"))).isEqualTo(read(RULES));
  }

  @ParameterizedTest
  @CsvSource({
    ">2<, >0<, different values of Priority",
    ">2<, >99999999999<, whole number",
    ">old<, >near<, has this ID",
    "Replication><Status>Dis, Replication><Status>En, deletions have no tags",
    ">Disabled<, >off<, Enabled or Disabled",
    "DeleteMarkerRep, DeleteRep, must be specified",
    "far:b, far:b/c, REMOTE:BUCKET",
    ":::c, :::.users, REMOTE:BUCKET",
    "<And>, <Prefix>x</Prefix><And>, belong into And",
    "far/b, far/b/c, REMOTE/BUCKET",
    "far/b, /b, REMOTE/BUCKET",
    ">15<, >soon<, whole number",
    "Time><Status>Dis, Time><Status>En, sent at once",
    "Objects><Status>En, Objects><Status>Dis, always replicated"
  })
  void mistakesAreNamed(String right, String wrong, String words) {
    assertThatThrownBy(() -> read(RULES.replace(right, wrong)))
        .isInstanceOfSatisfying(
            S3Exception.class, refusal -> assertThat(refusal.text()).contains(words));
  }

  @Test
  void aDamagedDocumentIsRefusedOrSurvivesARoundTrip() {
    Random random = new Random(1);
    for (int round = 0; round < 1000; round++) {
      String rules = RULES;
      for (int change = 0; change < 3; change++) {
        Matcher element = Pattern.compile("<(\\w+)>.*?</\\1>").matcher(rules);
        if (element.find(random.nextInt(rules.length()))) {
          String other =
              List.of("", "<%s/>", "<%1$s>-1</%1$s>", element.group().repeat(2))
                  .get(random.nextInt(4));
          rules =
              rules.substring(0, element.start())
                  + other.formatted(element.group(1))
                  + rules.substring(element.end());
        }
      }
      byte[] written;
      try {
        written = ReplicationWriter.write(read(rules)).bytes();
      } catch (S3Exception refusal) {
        assertThat(refusal.code().status()).isEqualTo(400);
        continue;
      }
      assertThat(ReplicationWriter.write(ReplicationReader.read(written)).bytes())
          .as(rules)
          .isEqualTo(written);
    }
  }
}
