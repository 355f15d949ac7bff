package org.martlet.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.clusterclient.object.Backoff;
import org.martlet.clusterclient.parts.ClusterLedgers;
import org.martlet.clusterclient.parts.Ledger;
import org.martlet.clusterclient.parts.Ledgers;
import org.martlet.common.http.Body;
import org.martlet.common.model.ByteSize;
import org.martlet.common.model.Md5;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.LedgerMark;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.TimestampSource;
import org.martlet.storageservice.ObjectLayers;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectConfig;
import org.martlet.storageservice.object.Objects.NewObject;
import org.martlet.storageservice.object.WriteCondition;

/// A proxy may die as soon as it has sent a manifest, so the ledger must have its clock by then.
class ManifestClocksIT extends LayersCase {
  @AfterEach
  void reset() {
    devices.reset();
  }

  /// The name has a record from a clock that is ahead, so the proxy's own time will not do.
  @ParameterizedTest
  @CsvSource({"10, false", "150000, false", "150000, true"})
  void theLedgerNeedsNoWordAfterAManifestIsSent(int size, boolean isConditional) throws Exception {
    Ledgers ledgers = ledgers();
    String id = UUID.randomUUID().toString().replace("-", "");
    LedgerMark mark = new LedgerMark(id, 0, ObjectPath.container(".uploads_a", "c~parts-0"));
    assertThat(ledgers.create(mark, new Ledger.Name(ObjectPath.object("a", "c", id), 0))).isTrue();
    Timestamp ahead = proxyAhead().objects().write(caller(), path, object(), Body.empty()).at();
    NewObject plain = object(Attributes.UPLOAD_ID, id);
    NewObject manifest = plain.with(mark.addedTo(plain.attributes(), path, 0), Optional.empty());

    List<String> puts = new CopyOnWriteArrayList<>();
    devices.refuses =
        request -> {
          if (request.startsWith("PUT") && request.contains("/a/c/theLedger")) {
            puts.add(request);
          }
          return request.contains(".ledgers") && !puts.isEmpty();
        };
    Optional<WriteCondition> condition =
        Optional.of(WriteCondition.is(Md5.hex(new byte[0]))).filter(any -> isConditional);
    Timestamp at = write(manifest.onlyIf(condition), Body.of(content(size))).at();
    devices.reset();

    assertThat(at).isGreaterThan(ahead);
    assertThat(puts).isNotEmpty();
    assertThat(((Ledger.Open) ledgers.look(mark)).holders())
        .extracting(Ledger.Holder::written)
        .containsExactly(new Ledger.Written(at, false));
  }

  private ObjectLayers proxyAhead() {
    return ObjectLayers.over(
        cluster,
        cluster::read,
        new ObjectAccess(world),
        new TimestampSource(() -> Instant.now().plus(Duration.ofSeconds(30))),
        ObjectConfig.defaults(),
        new ByteSize(LARGEST),
        100,
        heap,
        world,
        coding());
  }

  @ParameterizedTest
  @CsvSource({"open, ABANDONED", "closed, ABANDONED", "none, UNKNOWN"})
  void noLedgerDecidesAfterAManifestWithoutAMark(String before, Ledger.Final after)
      throws Exception {
    Ledgers ledgers = ledgers();
    String id = UUID.randomUUID().toString().replace("-", "");
    LedgerMark mark = new LedgerMark(id, 0, ObjectPath.container(".uploads_a", "c~parts-0"));
    if (!before.equals("none")) {
      ledgers.create(mark, new Ledger.Name(ObjectPath.object("a", "c", id), 0));
      ledgers.change(mark, ledger -> ledger.without(List.of(), before.equals("closed")));
    }

    write(object(Attributes.UPLOAD_ID, id), Body.of(content(10)));

    assertThat(ledgers.look(mark)).isEqualTo(after);
  }

  @Test
  void anUploadHasALedgerOnlyOnceItsRecordIsStored() throws Exception {
    String id = "1".repeat(32);
    LedgerMark mark = new LedgerMark(id, 0, ObjectPath.container(".uploads_a", "c~parts-0"));
    path = ObjectPath.object(".uploads_a", "c~uploads", "o" + UploadNames.END_OF_KEY + id);
    NewObject record = object(Attributes.DLO_MANIFEST, "c~parts-0/" + id + "/");

    devices.refuses = request -> request.startsWith("PUT") && request.contains(".uploads_a");
    fails(Failure.Kind.UNAVAILABLE, () -> write(record, Body.empty()));
    assertThat(ledgers().look(mark)).isEqualTo(Ledger.Final.UNKNOWN);

    devices.reset();
    write(record, Body.empty());
    assertThat(ledgers().look(mark)).isInstanceOf(Ledger.Open.class);
  }

  private Ledgers ledgers() {
    return new ClusterLedgers(
        cluster, new TimestampSource(InstantSource.system()), new SecureRandom(), new Backoff());
  }
}
