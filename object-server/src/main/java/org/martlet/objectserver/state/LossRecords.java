package org.martlet.objectserver.state;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.UploadNames;
import org.martlet.common.replication.Loss;

/// The states of loss records: see [Loss].
public final class LossRecords {
  /// The path of a record whose own is lost.
  public static final ObjectPath UNNAMED = ObjectPath.object(".lost", "name", "unknown");

  /// It differs from the checksum of an empty body, so that no reader takes the record for one.
  public static final int BODY_CRC = -1;

  private static final String UNKNOWN = "unknown";

  private LossRecords() {}

  /// Whether a name gets such a record. Only a deletion or a write ends it. Services remove an
  /// open upload only if they can read its attributes, but parts by their rows.
  public static boolean areKept(ObjectPath path, Loss loss) {
    return !path.account().startsWith(".")
        || Loss.isKeptOfOwn(path)
        || (loss == Loss.BODY && UploadNames.isOfTenant(path.account()))
        || UploadNames.containerOfParts(path).isPresent();
  }

  /// The same live state without its bytes.
  public static ObjectState withoutBody(ObjectState state) {
    DataVersion data = state.data();
    Map<String, String> headers = new HashMap<>(data.headers().entries());
    headers.remove(Attributes.CODED);
    headers.remove(Attributes.CONTENT_ETAG);
    headers.put(BackendHeaders.LOST, data.size() + " " + Forms.shownEtag(data));
    return new ObjectState(
        data(data.timestamp(), Loss.BODY, headers),
        state.contentType(),
        state.metadata(),
        state.registers());
  }

  /// The other clocks are zero, so that a merge takes nothing from a sound replica.
  public static ObjectState withOnlyItsClock(Timestamp data, Loss loss) {
    return new ObjectState(
        data(data, loss, Map.of(BackendHeaders.LOST, UNKNOWN)),
        new ContentType(Timestamp.ZERO, ""),
        new Metadata(Timestamp.ZERO, HeaderMap.EMPTY));
  }

  private static DataVersion data(Timestamp clock, Loss loss, Map<String, String> headers) {
    return new DataVersion(
        clock, false, new Etag(loss.etag().high(), loss.etag().low()), 0, HeaderMap.of(headers));
  }

  /// Whether nothing may be concluded from the attributes of a state.
  public static boolean lacksAttributes(ObjectState state) {
    return state.data().loss().filter(loss -> loss != Loss.BODY).isPresent();
  }

  /// Whether any record has all that its row in a listing needs.
  public static boolean hasRow(ObjectRecord record) {
    return !lacksAttributes(record.state()) && !record.path().equals(UNNAMED);
  }

  /// The size of any body, also of a lost one.
  public static long size(DataVersion body) {
    return word(body, 0).map(Longs::tryParse).orElse(body.size());
  }

  /// Empty unless the body is lost.
  static Optional<String> etag(DataVersion body) {
    return word(body, 1);
  }

  private static Optional<String> word(DataVersion body, int index) {
    return body.loss()
        .map(any -> body.headers().get(BackendHeaders.LOST))
        .flatMap(text -> Splitter.on(' ').splitToStream(text).skip(index).findFirst());
  }
}
