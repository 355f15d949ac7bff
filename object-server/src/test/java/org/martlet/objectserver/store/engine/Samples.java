package org.martlet.objectserver.store.engine;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.PathHasher;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.CodedBody;
import org.martlet.objectserver.state.ContentType;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.FragmentRecords;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.Metadata;
import org.martlet.objectserver.state.ObjectKey;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;
import org.martlet.objectserver.state.Registers;
import org.martlet.objectserver.store.BlobWriter;
import org.martlet.objectserver.store.DeviceStore;
import org.martlet.objectserver.store.DueTargets;
import org.martlet.objectserver.store.Guard;
import org.martlet.objectserver.store.IndexedObject;
import org.martlet.objectserver.store.Mutation;
import org.martlet.objectserver.store.MutationOutcome;
import org.martlet.objectserver.store.NewBody;
import org.martlet.objectserver.store.OpenObject;
import org.martlet.objectserver.store.Precondition;
import org.martlet.objectserver.store.StoreFault;

/// Objects and mutations for tests.
final class Samples {
  private static final PathHasher HASHER = new PathHasher("", "test");

  private Samples() {}

  static ObjectPath path(int n) {
    return ObjectPath.object("AUTH_test", "c", "object/" + n);
  }

  static ObjectKey key(int n) {
    return ObjectKey.whole(n % 2, HASHER.hash(path(n)));
  }

  static Timestamp at(long ticks) {
    return Timestamp.ofTicks(ticks);
  }

  static byte[] body(long seed, int size) {
    byte[] bytes = new byte[size];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  static Etag etag(byte[] body) {
    try {
      return Etag.of(MessageDigest.getInstance("MD5").digest(body));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  static HeaderMap headers(String name, String value) {
    return HeaderMap.of(Map.of(name, value));
  }

  /// Some of them expire, of which some at the same time.
  private static HeaderMap metadata(String value, long ticks) {
    return ticks % 5 == 1 || (ticks > 100 && ticks % 20 == 10)
        ? HeaderMap.of(
            Map.of("X-Object-Meta-A", value, "X-Delete-At", Long.toString(1000 + ticks % 8)))
        : headers("X-Object-Meta-A", value);
  }

  static ObjectRecord record(int n, long ticks, byte[] body) {
    ObjectState state =
        ObjectState.put(
            at(ticks),
            etag(body),
            body.length,
            headers("X-Object-Sysmeta-A", "s" + ticks),
            "text/" + ticks,
            metadata("m" + ticks, ticks));
    return new ObjectRecord(key(n), path(n), state);
  }

  static Mutation put(int n, long ticks, byte[] body) {
    return put(n, ticks, body, DueTargets.NONE);
  }

  static Mutation put(int n, long ticks, byte[] body, DueTargets due) {
    return new Mutation.Put(record(n, ticks, body), inline(body), Precondition.NONE, due);
  }

  static NewBody inline(byte[] body) {
    int half = body.length / 2;
    return NewBody.inline(
        List.of(ByteBuffer.wrap(body, 0, half), ByteBuffer.wrap(body, half, body.length - half)));
  }

  static NewBody blobIn(BlobWriter writer, byte[] body) throws StoreFault {
    int third = body.length / 3;
    writer.write(ByteBuffer.wrap(body, 0, third));
    writer.write(ByteBuffer.wrap(body, third, body.length - third));
    return writer.finish();
  }

  static MutationOutcome putBlob(DeviceStore store, int n, long ticks, byte[] body)
      throws StoreFault {
    try (BlobWriter writer = store.newBlob()) {
      NewBody blob = blobIn(writer, body);
      return store
          .submit(
              new Mutation.Put(record(n, ticks, body), blob, Precondition.NONE, DueTargets.NONE))
          .join();
    }
  }

  static Mutation delete(int n, long ticks) {
    return Mutation.Delete.of(key(n), path(n), at(ticks), Precondition.NONE, DueTargets.NONE);
  }

  /// A version of an object, which its timestamp names.
  static ObjectRecord version(int n, long ticks, byte[] body) {
    ObjectRecord own = record(n, ticks, body);
    return new ObjectRecord(key(n).with(Facet.VERSION, at(ticks)), own.path(), own.state());
  }

  static Mutation putVersion(int n, long ticks, byte[] body) {
    return new Mutation.Put(
        version(n, ticks, body), inline(body), Precondition.NONE, DueTargets.NONE);
  }

  static Mutation marker(int n, long ticks) {
    ObjectKey key = key(n).with(Facet.VERSION, at(ticks));
    return new Mutation.Delete(
        new ObjectRecord(key, path(n), ObjectState.marker(at(ticks))),
        Precondition.NONE,
        DueTargets.NONE);
  }

  /// Removes a version for good.
  static Mutation removal(int n, long version, long ticks) {
    ObjectKey key = key(n).with(Facet.VERSION, at(version));
    return Mutation.Delete.of(key, path(n), at(ticks), Precondition.NONE, DueTargets.NONE);
  }

  /// Makes a version current; 0 for the object's own record.
  static Mutation choice(int n, long version, long ticks) {
    ObjectState state =
        ObjectState.put(at(ticks), new Etag(version, 0), 0, HeaderMap.EMPTY, "", HeaderMap.EMPTY);
    ObjectKey key = key(n).with(Facet.CHOICE, Timestamp.ZERO);
    return new Mutation.Put(
        new ObjectRecord(key, path(n), state),
        inline(new byte[0]),
        Precondition.NONE,
        DueTargets.NONE);
  }

  /// An object that leaves a note when something takes its place.
  /// A change that leaves an event.
  static Mutation withEvent(int n, long ticks, Mutation change) {
    ObjectState state =
        ObjectState.put(at(ticks), Etag.NONE, 0, headers("Event", "created"), "", HeaderMap.EMPTY);
    ObjectKey key = change.key().with(Facet.EVENT, at(ticks));
    ObjectRecord event = new ObjectRecord(key, path(n), state);
    return new Mutation.Attended(change, Guard.NONE, Optional.of(event));
  }

  static Mutation putWatched(int n, long ticks, byte[] body) {
    ObjectRecord usual = record(n, ticks, body);
    ObjectState state =
        ObjectState.put(
            at(ticks),
            etag(body),
            body.length,
            headers(Attributes.QUEUE_IF_REPLACED, "upload " + ticks),
            "text/plain",
            HeaderMap.EMPTY);
    return new Mutation.Put(
        usual.withState(state), inline(body), Precondition.NONE, DueTargets.NONE);
  }

  static Mutation tags(ObjectKey key, Timestamp data, long ticks) {
    return new Mutation.SetRegisters(
        key,
        Map.of(Registers.TAGS, "t=" + ticks),
        at(ticks),
        data,
        false,
        Precondition.NONE,
        DueTargets.NONE);
  }

  static Mutation post(int n, long ticks, boolean withType) {
    return new Mutation.Post(
        key(n),
        new Metadata(at(ticks), metadata("p" + ticks, ticks)),
        withType ? Optional.of(new ContentType(at(ticks), "post/" + ticks)) : Optional.empty(),
        Precondition.NONE,
        DueTargets.NONE);
  }

  private static final int FRAGMENTED_SIZE = 123_457;

  /// Marks the objects of these samples that are in fragments, half of their etag; a size would be
  /// some other object's too.
  private static final long FRAGMENTED = 7;

  static boolean isInFragments(IndexedObject object) {
    return object.key().variant() == ObjectKey.WHOLE && object.clocks().etag().low() == FRAGMENTED;
  }

  /// A body whose fragments all have these bytes.
  static CodedBody coded(int n, long ticks, byte[] fragment) {
    int crc = inline(fragment).crc32c();
    return new CodedBody(
        new BodyId(new Timestamp(ticks, 9)),
        1,
        key(n).policy(),
        new Scheme(2, 1),
        2L * fragment.length,
        5,
        List.of(crc, crc, crc),
        Instant.ofEpochMilli(ticks));
  }

  /// Inline or in a blob, by its length.
  static Mutation putFragment(DeviceStore store, int n, CodedBody body, int index, byte[] bytes)
      throws StoreFault {
    return new Mutation.Put(
        FragmentRecords.record(path(n), key(n).hash(), body, index),
        bytes.length > store.inlineLimit() ? blobIn(store.newBlob(), bytes) : inline(bytes),
        Precondition.NONE,
        DueTargets.NONE);
  }

  static Mutation putCoded(int n, long ticks, CodedBody body) {
    ObjectState state =
        ObjectState.put(
            at(ticks),
            new Etag(ticks, FRAGMENTED),
            body.size(),
            headers(Attributes.CODED, body.text()),
            "text/plain",
            HeaderMap.EMPTY);
    return new Mutation.Put(
        new ObjectRecord(key(n), path(n), state),
        NewBody.inFragments(body.size(), body.crc32c()),
        Precondition.NONE,
        DueTargets.NONE);
  }

  /// A fragment as the golden device of format 2 has it. No release wrote such a one.
  static Mutation putFragment(int n, long ticks, int index, byte[] fragment) {
    ObjectRecord own = record(n, ticks, fragment);
    ObjectKey key =
        new ObjectKey(own.key().policy(), own.key().hash(), index, Facet.VERSION, at(ticks));
    return new Mutation.Put(
        new ObjectRecord(key, own.path(), own.state()),
        inline(fragment),
        Precondition.NONE,
        DueTargets.NONE);
  }

  /// The same for a record whose body is in fragments.
  static Mutation putHead(int n, long ticks) {
    ObjectRecord usual = record(n, ticks, new byte[0]);
    ObjectState state =
        ObjectState.put(
            at(ticks),
            new Etag(ticks, FRAGMENTED),
            FRAGMENTED_SIZE,
            headers("X-Object-Sysmeta-A", "f"),
            "text/plain",
            HeaderMap.EMPTY);
    return new Mutation.Put(
        usual.withState(state),
        NewBody.inFragments(FRAGMENTED_SIZE, 5),
        Precondition.NONE,
        DueTargets.NONE);
  }

  /// The whole body of a live object, read in odd pieces.
  static byte[] bodyOf(OpenObject object, int piece) throws StoreFault {
    ByteBuffer all = ByteBuffer.allocate((int) object.size());
    while (all.hasRemaining()) {
      ByteBuffer part = all.slice(all.position(), Math.min(piece, all.remaining()));
      int read = object.read(all.position(), part);
      if (read <= 0) {
        throw new AssertionError("the body ends at " + all.position() + " of " + object.size());
      }
      all.position(all.position() + read);
    }
    return all.array();
  }
}
