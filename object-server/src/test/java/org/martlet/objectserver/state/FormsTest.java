package org.martlet.objectserver.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.replication.BodyEtag;
import org.martlet.common.replication.DataClock;
import org.martlet.common.replication.RecordClocks;
import org.martlet.objectserver.store.PeerRecord;

/// Three replicas of one version under clients' changes, rival rewrites and replication.
class FormsTest {
  private static final String TEXT = "Text";
  private static final String KEY = "Key";

  /// What clients see. A form keeps the headers [#TEXT], and adds its [#KEY].
  private static List<Object> shown(ObjectState state) {
    return Arrays.asList(
        state.isLive(),
        state.data().timestamp(),
        state.data().headers().get(TEXT),
        state.contentType(),
        state.metadata().timestamp(),
        state.metadata().headers().get(TEXT),
        state.registers());
  }

  private static HeaderMap text(long value) {
    return HeaderMap.of(Map.of(TEXT, "t" + value));
  }

  private static ObjectState put(long tick, Etag etag) {
    return ObjectState.put(Timestamp.ofTicks(tick), etag, 3, text(tick), "a/b", text(tick));
  }

  private static Registers register(int kind, Timestamp at, String value) {
    return Registers.of(Map.of(kind, new Registers.Register(at, value)));
  }

  private static HeaderMap sealed(HeaderMap headers, long key) {
    return HeaderMap.of(Map.of(TEXT, headers.get(TEXT), KEY, Long.toString(key)));
  }

  private static ObjectState rewritten(ObjectState old, long key) {
    ObjectState form =
        ObjectState.put(
            Timestamp.ZERO,
            new Etag(0, key),
            19,
            sealed(old.data().headers(), key),
            "",
            sealed(old.metadata().headers(), key));
    return Forms.next(old, form).orElseThrow();
  }

  @Test
  void anEarlierFormStandsInOnlyIfItHasAllChanges() {
    ObjectState first = put(1, new Etag(1, 1));
    for (int seed = 0; seed < 100; seed++) {
      ObjectState changed = change(new Random(seed * 7919L), 1).apply(first);
      if (changed.isLive()) {
        assertThat(Forms.addsOnlyItsForm(rewritten(changed, 5), changed)).isTrue();
        assertThat(Forms.addsOnlyItsForm(rewritten(changed, 5), first)).isFalse();
      }
    }
  }

  /// A client's change, as a function of the state that it meets.
  private static UnaryOperator<ObjectState> change(Random random, int step) {
    long tick = (step + random.nextInt(8)) * 100L + step + 2;
    Timestamp at = Timestamp.ofTicks(tick);
    Etag etag = new Etag(random.nextLong(), tick);
    int kind = random.nextInt(8);
    if (kind < 2) {
      ObjectState written =
          kind == 0
              ? ObjectState.tombstone(at)
              : put(tick, etag).with(register(Registers.ACL, at, "acl" + tick));
      return old -> old.merge(written);
    }
    return old ->
        !old.isLive() || !at.isAfter(old.data().timestamp())
            ? old
            : old.merge(
                switch (kind) {
                  case 2, 3 ->
                      new ObjectState(
                          old.data(), new ContentType(at, "c/d"), new Metadata(at, text(tick)));
                  case 4 ->
                      old.with(
                          register(
                              Registers.RETENTION,
                              old.data().timestamp(),
                              "%012d COMPLIANCE".formatted(tick)));
                  case 5 -> old.with(register(Registers.ACL, at, "acl" + tick));
                  default -> old.with(register(Registers.TAGS, at, "tag" + tick));
                });
  }

  @Test
  void eachReplicaAlwaysShowsWhatItWouldShowWithoutRewrites() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      ObjectState first = put(1, new Etag(random.nextLong(), 1));
      ObjectState[] with = {first, first, first};
      ObjectState[] without = with.clone();
      for (int step = 0; step < 40; step++) {
        int at = random.nextInt(3);
        int from = random.nextInt(3);
        switch (random.nextInt(3)) {
          case 0 ->
              with[at] =
                  with[at].isLive()
                      ? with[at].merge(rewritten(with[at], random.nextLong()))
                      : with[at];
          case 1 -> {
            UnaryOperator<ObjectState> change = change(random, step);
            with[at] = change.apply(with[at]);
            without[at] = change.apply(without[at]);
          }
          default -> {
            assertCoversOnlyWhatItHas(with[at], with[from]);
            with[at] = with[at].merge(with[from]);
            without[at] = without[at].merge(without[from]);
          }
        }
        assertThat(shown(with[at]))
            .as("seed %d, step %d", seed, step)
            .isEqualTo(shown(without[at]));
        assertThat(with[0].merge(with[1]).merge(with[2]))
            .isEqualTo(with[2].merge(with[1]).merge(with[0]));
      }
    }
  }

  private static void assertCoversOnlyWhatItHas(ObjectState ours, ObjectState theirs) {
    if (clocks(ours).covers(clocks(theirs))) {
      assertThat(ours.merge(theirs)).isEqualTo(ours);
    }
  }

  private static RecordClocks clocks(ObjectState state) {
    ObjectClocks all = state.clocks();
    BodyEtag etag = new BodyEtag(all.etag().high(), all.etag().low());
    return new RecordClocks(
        new DataClock(all.data(), all.deleted(), etag, all.size()),
        all.contentType(),
        all.metadata(),
        all.headersTag());
  }

  @Test
  void aLaterFormWinsWhollyWhateverTheEarlierOneHas() {
    HeaderMap many = HeaderMap.of(Map.of(TEXT, "t", "a", "1", "b", "2", "c", "3", "d", "4"));
    ObjectState plain =
        ObjectState.put(Timestamp.ofTicks(1), new Etag(-100, -1), 99, many, "a/b", many);
    ObjectState first = rewritten(plain, 9);
    ObjectState second = rewritten(first, 1);

    assertThat(plain.merge(first)).isEqualTo(first);
    assertThat(first.merge(second).merge(plain)).isEqualTo(second);
    assertThat(second.merge(ObjectState.tombstone(Timestamp.ofTicks(1))).isLive()).isFalse();
    assertThat(Forms.next(put(1, new Etag(-1, 0)), plain)).isEmpty();
  }

  @Test
  void theAclOfAPutThatLosesATieDoesNotOpenTheWinner() {
    ObjectState open =
        put(1, new Etag(1, 1)).with(register(Registers.ACL, Timestamp.ofTicks(1), "public-read"));

    assertThat(open.merge(put(1, new Etag(2, 2))).registers()).isEqualTo(Registers.NONE);
  }

  @Test
  void aRewrittenRecordHasTheBytesOfItsGoldenFile() throws IOException {
    ObjectKey key = ObjectKey.whole(0, new ObjectHash(1, 2));
    PeerRecord record =
        new PeerRecord(
            new ObjectRecord(
                key, ObjectPath.object("a", "c", "o"), rewritten(put(7, new Etag(1, 2)), 5)),
            3);
    try (InputStream file = getClass().getResourceAsStream("moved-envelope.bin")) {
      // The file was taken from a message, and its first byte is no part of the envelope.
      ByteBuffer golden = ByteBuffer.wrap(file.readAllBytes()).position(1).slice();

      assertThat(record.encode()).isEqualTo(golden);
      assertThat(PeerRecord.decode(key, golden)).isEqualTo(record);
    }
    try (InputStream file = getClass().getResourceAsStream("rewritten-envelope.bin")) {
      ObjectState state =
          PeerRecord.decode(key, ByteBuffer.wrap(file.readAllBytes())).record().state();

      assertThat(Forms.shownEtag(state.data())).isEqualTo("ffffffffffff00010000000000000005");
      assertThat(state.metadata()).isEqualTo(record.record().state().metadata());
    }
  }
}
