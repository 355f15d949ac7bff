package org.martlet.objectserver.state;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.fragment.BodyName;
import org.martlet.common.fragment.FragmentName;
import org.martlet.common.fragment.ListedFragment;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.CodedBody;

/// A fragment as a record: `docs/internals/disk-format.md`, "Fragments".
///
/// In place of an MD5, the ETag has what repair and the sweep ask of every fragment. So the index
/// can list that without a read of the log.
public final class FragmentRecords {
  /// The only data header: the text of the [CodedBody]. No request can set it for an object.
  private static final String BODY = "Fragment-Of";

  private FragmentRecords() {}

  public static ObjectKey key(int policy, FragmentName name) {
    return new ObjectKey(
        policy, name.body().hash(), name.index(), Facet.VERSION, name.body().id().moment());
  }

  /// @param key of a fragment
  public static FragmentName name(ObjectKey key) {
    return new BodyName(key.hash(), new BodyId(key.moment())).fragment(key.variant());
  }

  /// @param hash of the owner
  public static ObjectRecord record(ObjectPath owner, ObjectHash hash, CodedBody body, int index) {
    ByteBuffer summary =
        ByteBuffer.allocate(Etag.BYTES)
            .putLong(body.commitBy().toEpochMilli())
            .putShort((short) body.recordPolicy())
            .put((byte) body.scheme().data())
            .put((byte) body.scheme().parity())
            .putInt(body.fragmentCrc(index));
    ObjectState state =
        ObjectState.put(
            body.id().moment(),
            Etag.of(summary.array()),
            body.fragmentLength(),
            HeaderMap.of(Map.of(BODY, body.text())),
            "",
            HeaderMap.EMPTY);
    return new ObjectRecord(
        key(body.policy(), new BodyName(hash, body.id()).fragment(index)), owner, state);
  }

  /// @param etag of the fragment's record
  public static ListedFragment listed(FragmentName name, Etag etag, long length) {
    long low = etag.low();
    Scheme scheme = new Scheme((byte) (low >>> 40), (byte) (low >>> 32));
    return new ListedFragment(
        name, scheme, length, (int) (low >>> 48), Instant.ofEpochMilli(etag.high()));
  }

  /// The body of which a record is a fragment; empty for other records.
  public static Optional<CodedBody> body(ObjectRecord record) {
    return record.key().isFragment()
        ? Optional.ofNullable(record.state().data().headers().get(BODY)).map(CodedBody::parse)
        : Optional.empty();
  }
}
