package org.martlet.objectserver.outbox;

import com.google.common.base.CharMatcher;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.martlet.common.model.Facet;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RowLimits;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.ForeignClock;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;
import org.martlet.common.protocol.Refused;
import org.martlet.objectserver.state.DataVersion;
import org.martlet.objectserver.state.Etag;
import org.martlet.objectserver.state.Forms;
import org.martlet.objectserver.state.HeaderMap;
import org.martlet.objectserver.state.LossRecords;
import org.martlet.objectserver.state.ObjectRecord;
import org.martlet.objectserver.state.ObjectState;

/// Makes the listing rows of objects.
public final class ListingRows {

  /// The end of a large object's content type, with its size.
  private static final String SIZE_PARAMETER = ";swift_bytes=";

  private ListingRows() {}

  static ObjectPath container(ObjectRecord record) {
    ObjectPath path = record.path();
    String container = path.container();
    if (container == null) {
      throw new IllegalArgumentException("not an object's path: " + path);
    }
    return ObjectPath.container(path.account(), container);
  }

  public static ListingRow row(ObjectRecord record) {
    ObjectState state = record.state();
    String name = record.path().object();
    if (name == null) {
      throw new IllegalArgumentException("not an object's path: " + record.path());
    }
    if (record.key().facet() == Facet.CHOICE) {
      return choice(record, name);
    }
    boolean deleted = !state.isShown();
    long size = deleted ? 0 : size(state.data().headers(), LossRecords.size(state.data()));
    return new ListingRow(
        name,
        state.data().timestamp(),
        state.contentType().timestamp(),
        state.metadata().timestamp(),
        deleted,
        size,
        deleted ? etagOfDeleted(state) : etag(state.data(), record.key().moment()),
        deleted ? "" : withSize(contentType(state), state, size),
        record.key().policy(),
        new ListedVersion(record.key().moment(), Timestamp.ZERO, state.data().isMarker()));
  }

  /// Refuses a new record whose row the container servers would refuse after its commit.
  ///
  /// @throws Refused 400
  public static void mustBeListable(ObjectRecord record) {
    ListingRow row = row(record);
    try {
      RowLimits.check(container(record), row.name(), row.etag(), row.contentType());
    } catch (IllegalArgumentException e) {
      throw new Refused(400, String.valueOf(e.getMessage()));
    }
  }

  private static String etagOfDeleted(ObjectState state) {
    String foreignId =
        state.data().isMarker() ? state.metadata().headers().get(Attributes.FOREIGN_ID) : null;
    return foreignId == null ? "" : new ListedForm("", "", "", foreignId).field();
  }

  private static String etag(DataVersion body, Timestamp version) {
    String foreignId = ForeignClock.is(version) ? body.headers().get(Attributes.FOREIGN_ID) : null;
    String storageClass = body.headers().get(Attributes.STORAGE_CLASS);
    return new ListedForm(
            overridden(body.headers(), "Etag", Forms.shownEtag(body)),
            storageClass == null ? "" : storageClass,
            Forms.rank(body),
            foreignId == null ? "" : foreignId)
        .field();
  }

  /// The row that says which version was made current, and when.
  private static ListingRow choice(ObjectRecord record, String name) {
    Etag chosen = record.state().data().etag();
    Timestamp at = record.state().data().timestamp();
    return new ListingRow(
        name,
        at,
        at,
        at,
        true,
        0,
        "",
        "",
        record.key().policy(),
        ListedVersion.choice(new Timestamp(chosen.high(), chosen.low())));
  }

  /// The size that clients see. For a large object, it is in the content type.
  public static long shownSize(ListingRow row) {
    int parameter = row.contentType().lastIndexOf(SIZE_PARAMETER);
    return parameter < 0
        ? row.size()
        : number(row.contentType().substring(parameter + SIZE_PARAMETER.length()), row.size());
  }

  /// The content type that clients see.
  public static String shownType(ListingRow row) {
    int parameter = row.contentType().lastIndexOf(SIZE_PARAMETER);
    return parameter < 0 ? row.contentType() : row.contentType().substring(0, parameter);
  }

  private static String overridden(HeaderMap data, String what, String own) {
    @Nullable String value = data.get(Attributes.LISTED + what);
    return value == null ? own : utf8(value);
  }

  private static long size(HeaderMap data, long own) {
    return number(overridden(data, "Size", "").strip(), own);
  }

  private static long number(String digits, long otherwise) {
    boolean number =
        !digits.isEmpty()
            && digits.length() <= 18
            && digits.chars().allMatch(c -> c >= '0' && c <= '9');
    return number ? Long.parseLong(digits) : otherwise;
  }

  /// If the content type was set after the body, listings show it, even if the body's PUT had given
  /// another one for them. The size from that PUT stays.
  private static String contentType(ObjectState state) {
    String own = utf8(state.contentType().value());
    boolean posted = state.contentType().timestamp().isAfter(state.data().timestamp());
    String shown = overridden(state.data().headers(), "Content-Type", own);
    int size = shown.lastIndexOf(SIZE_PARAMETER);
    return posted ? own + (size < 0 ? "" : shown.substring(size)) : shown;
  }

  /// Tells dynamic large objects from empty ones, so that listings need not look the latter up.
  private static String withSize(String type, ObjectState state, long size) {
    boolean isDynamic = state.metadata().headers().get(Attributes.DLO_MANIFEST) != null;
    return (isDynamic || size == 0) && !type.contains(SIZE_PARAMETER)
        ? type + SIZE_PARAMETER + (isDynamic ? ListingRow.DYNAMIC_SIZE : "0")
        : type;
  }

  /// Header values are bytes; listings have text.
  private static String utf8(String wire) {
    if (CharMatcher.ascii().matchesAllOf(wire)) {
      return wire;
    }
    try {
      byte[] bytes = wire.getBytes(StandardCharsets.ISO_8859_1);
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return wire;
    }
  }
}
