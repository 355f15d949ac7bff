package org.martlet.e2e.collectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.e2e.collectors.Account.ok;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.common.protocol.ObjectFacts;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.runtime.Waiting;
import org.martlet.e2e.SwiftClient;
import org.martlet.e2e.collectors.Backend.Fragment;
import org.martlet.e2e.collectors.Backend.Replica;
import org.martlet.e2e.collectors.Bucket.Policy;
import org.martlet.e2e.collectors.Collector.Decoy;
import org.martlet.e2e.collectors.Sample.Shape;

/// Plants the garbage of one [Collector] in one storage policy. A collector that works container by
/// container gets some in the containers of the writers.
///
/// @param bucket is empty, and for this decoy alone
record Decoys(Backend backend, Bucket bucket) {
  static final String ACCOUNT = "decoys";

  private static final String NAME = "decoy";
  private static final byte[] SMALL = Sample.of(NAME, Shape.SMALL).bytes();
  private static final byte[] LARGE = Sample.of(NAME, Shape.LARGE).bytes();

  Decoy partsOfDeletedObject() throws IOException {
    bucket.upload(Sample.of(NAME, Shape.ONE_PART));
    bucket.destroy(NAME);
    return anythingIn(UploadNames.parts(bucket.backendPath(), policy().index));
  }

  /// As an older release leaves them. Their upload is the oldest, so each pass scans the container.
  Decoy partsWithoutLedger() throws IOException {
    String name = UploadNames.attempts("0".repeat(32)) + "00001/" + NAME;
    List<Decoy> parts = new ArrayList<>();
    for (Writer writer : Writer.values()) {
      String account = UploadNames.account("AUTH_" + writer.account());
      for (String container : backend.list(ObjectPath.account(account))) {
        ObjectPath part = ObjectPath.object(account, container, name);
        if (UploadNames.policyOfParts(part).equals(OptionalInt.of(policy().index))) {
          backend.put(backend.primaries(policy(), part), SMALL);
          parts.add(live(backend.primaries(policy(), part)));
        }
      }
    }
    return any(parts);
  }

  Decoy unreferencedSegments() throws IOException {
    return inBucketsOfWriters(
        each -> each.name().endsWith(ClientWriters.SEGMENTS),
        each -> {
          ok(each.swift().post(each.path(), "X-Container-Remove-Unreferenced-Segments", "true"));
          ok(each.swift().put(each.path(NAME), SMALL));
          return live(backend.primaries(policy(), each.backendPath(NAME)));
        });
  }

  Decoy fragmentsOfDeletedObject() throws IOException {
    List<Fragment> fragments = putFragments();
    bucket.destroy(NAME);
    return stored(fragments);
  }

  /// As a failed upload leaves them: no device has a note.
  Decoy fragmentsWithoutRecord() throws IOException {
    List<Fragment> models = putFragments();
    Fragment first = models.getFirst();
    List<Fragment> orphans =
        backend.homes(first.policy(), bucket.backendPath("failed"), first.body());
    for (int home = 0; home < orphans.size(); home++) {
      backend.copy(models.get(home), orphans.get(home));
    }
    return stored(orphans);
  }

  /// Its object lives, so the sweeper leaves it alone.
  Decoy fragmentOnWrongDevice() throws IOException {
    Fragment home = putFragments().getFirst();
    Fragment stray = backend.awayFromHome(home);
    backend.copy(home, stray);
    return stored(List.of(stray));
  }

  /// With the class of the other policy, a replicated body is apart from its record, too.
  private List<Fragment> putFragments() throws IOException {
    Policy other = policy().other();
    ok(bucket.swift().put(bucket.path(NAME), LARGE, "X-Object-Storage-Class", other.storageClass));
    Decoy record = live(replicas().subList(0, 1));
    Waiting.await("the first replica", () -> record.isThere(backend));
    String body =
        backend.inspect(replicas().getFirst()).content().dataHeaders().get(Attributes.CODED);
    List<Fragment> homes = backend.homes(other, bucket.backendPath(NAME), CodedBody.parse(body));
    homes.forEach(home -> Waiting.await("the fragment " + home, () -> backend.has(home)));
    return homes;
  }

  Decoy expiringObject() throws IOException {
    ok(bucket.swift().put(bucket.path(NAME), LARGE, "X-Delete-After", "86400"));
    return live(replicas());
  }

  Decoy objectUnderRule() {
    bucket.upload(Sample.of(NAME, Shape.ONE_PART));
    bucket.addRule(rule -> rule.expiration(after -> after.days(1)));
    return live(replicas());
  }

  /// The version `null`, which has the name's own record.
  Decoy noncurrentVersionUnderRule() throws IOException {
    bucket.upload(Sample.of(NAME, Shape.ONE_PART));
    ok(bucket.swift().post(bucket.path(), "X-Versions-Enabled", "true"));
    bucket.upload(Sample.of(NAME, Shape.SMALL));
    bucket.addRule(rule -> rule.noncurrentVersionExpiration(after -> after.noncurrentDays(1)));
    return live(replicas());
  }

  /// The rule also aborts any upload that a writer has failed to end.
  Decoy incompleteUploads() throws IOException {
    return inBucketsOfWriters(
        each -> !each.name().endsWith(ClientWriters.SEGMENTS),
        each -> {
          // A container with an archive takes no rules.
          ok(each.swift().post(each.path(), "X-Remove-Versions-Location", "x"));
          each.beginUpload(NAME);
          each.addRule(
              rule -> rule.abortIncompleteMultipartUpload(after -> after.daysAfterInitiation(1)));
          return anythingIn(UploadNames.uploads(each.backendPath()));
        });
  }

  Decoy objectOfDeletedAccount() throws IOException {
    String url = bucket.account().cluster().url();
    String account = "AUTH_" + bucket.name();
    SwiftClient admin = bucket.swift().at(url + "/v1/" + account);
    ok(admin.put("", Bucket.EMPTY));
    ok(admin.put(bucket.path(), Bucket.EMPTY, "X-Storage-Policy", policy().label));
    ok(admin.put(bucket.path(NAME), LARGE));
    ok(admin.delete(""));
    return live(backend.primaries(policy(), ObjectPath.object(account, bucket.name(), NAME)));
  }

  Decoy objectInWrongPolicy() throws IOException {
    List<Replica> misplaced = backend.primaries(policy().other(), bucket.backendPath(NAME));
    backend.put(misplaced, SMALL);
    return live(misplaced);
  }

  Decoy handoffCopy() throws IOException {
    List<Replica> handoff = List.of(backend.handoff(policy(), bucket.backendPath(NAME)));
    backend.put(handoff, SMALL);
    return live(handoff);
  }

  /// Nothing reads it afterwards, so only scrubbing can find the damage.
  Decoy damagedBlob() throws IOException {
    Path blob = putBlob();
    try (FileChannel file = FileChannel.open(blob, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(100), file.size() / 2);
    }
    return later -> Files.exists(blob);
  }

  /// A start looks only at ids that the device has taken, so this one is left to scrubbing.
  Decoy blobWithoutRecord() throws IOException {
    Path model = putBlob();
    String id = "0001" + model.getFileName().toString().substring(4);
    Path blob = Files.copy(model, model.resolveSibling(id));
    return later -> Files.exists(blob);
  }

  Decoy blobLeftByCrash() throws IOException {
    Path blob = putBlob();
    byte[] content = Files.readAllBytes(blob);
    backend.put(replicas(), SMALL);
    Waiting.await("the removal of " + blob, () -> Files.notExists(blob));
    Files.write(blob, content);
    return later -> Files.exists(blob);
  }

  private Path putBlob() throws IOException {
    // Hard disks keep up to 4 MiB in volumes.
    backend.put(replicas(), Sample.of(NAME, Shape.TWO_PARTS).bytes());
    Replica replica = replicas().getFirst();
    ObjectFacts.Body body = backend.inspect(replica).body();
    assertThat(body.kind()).isEqualTo("blob");
    return backend.file(replica, body.file());
  }

  /// Each device has one volume so far, so compaction must move all records of all writers.
  Decoy volumesWithGarbage() throws IOException {
    List<Replica> everywhere = new ArrayList<>(replicas());
    everywhere.add(backend.handoff(policy(), bucket.backendPath(NAME)));
    for (int overwrites = 0; overwrites < 5; overwrites++) {
      backend.put(everywhere, new byte[250_000]);
    }
    List<Path> volumes = new ArrayList<>();
    for (Replica replica : everywhere) {
      volumes.add(backend.file(replica, backend.inspect(replica).record().file()));
    }
    return later -> volumes.stream().anyMatch(Files::exists);
  }

  Decoy tombstones() throws IOException {
    bucket.upload(Sample.of(NAME, Shape.SMALL));
    ok(bucket.swift().delete(bucket.path(NAME)));
    return inState(replicas(), ObjectFacts.State.DELETED);
  }

  Decoy deletedContainer() throws IOException {
    tombstones();
    ok(bucket.swift().delete(bucket.path()));
    return later ->
        later.listings(bucket.backendPath()).stream()
            .flatMap(
                response -> response.headers().allValues("X-Backend-DELETE-Timestamp").stream())
            .anyMatch(deleted -> Timestamp.parse(deleted).isAfter(Timestamp.ZERO));
  }

  private interface BucketPlanter {
    Decoy plant(Bucket each) throws IOException;
  }

  private Decoy inBucketsOfWriters(Predicate<Bucket> wanted, BucketPlanter planter)
      throws IOException {
    List<Decoy> decoys = new ArrayList<>();
    for (Writer writer : Writer.values()) {
      try (Account account = Account.of(bucket.account().cluster(), writer.account())) {
        for (var listed : account.s3().listBuckets().buckets()) {
          Bucket each = new Bucket(account, listed.name(), policy(), false);
          if (each.name().startsWith(policy().label) && wanted.test(each)) {
            decoys.add(planter.plant(each));
          }
        }
      }
    }
    return any(decoys);
  }

  private Policy policy() {
    return bucket.policy();
  }

  private List<Replica> replicas() {
    return backend.primaries(policy(), bucket.backendPath(NAME));
  }

  private static Decoy anythingIn(ObjectPath container) {
    return later -> !later.list(container).isEmpty();
  }

  private static Decoy live(List<Replica> replicas) {
    return inState(replicas, ObjectFacts.State.LIVE);
  }

  private static Decoy inState(List<Replica> replicas, ObjectFacts.State state) {
    return any(
        replicas.stream().<Decoy>map(one -> later -> later.inspect(one).state() == state).toList());
  }

  private static Decoy stored(List<Fragment> fragments) {
    return any(fragments.stream().<Decoy>map(one -> later -> later.has(one)).toList());
  }

  /// Is there until the last of them is gone.
  private static Decoy any(List<Decoy> decoys) {
    Deque<Decoy> left = new ArrayDeque<>(decoys);
    return later -> {
      while (!left.isEmpty() && !left.getFirst().isThere(later)) {
        left.removeFirst();
      }
      return !left.isEmpty();
    };
  }
}
