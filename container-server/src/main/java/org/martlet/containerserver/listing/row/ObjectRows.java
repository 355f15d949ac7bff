package org.martlet.containerserver.listing.row;

import com.google.common.base.CharMatcher;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.ListedForm;
import org.martlet.common.protocol.ListedVersion;
import org.martlet.common.protocol.ListingRow;

/// The rows of a container: one for each object, or for each of its versions, live or deleted.
/// Delete markers count as live.
///
/// - Merging: there are three registers. For the data register (clock, deletion over data, later
///   form, larger etag, larger size, larger policy index) and the content-type register (clock,
///   larger text), the greater value wins; for the metadata clock, the later one. The content type
///   and its clock survive a deletion.
/// - Shape: version 1; flags; data clock; content-type clock and metadata clock unless equal to it;
///   size; policy index; etag (16 bytes for 32 lower-case hexadecimal digits, otherwise a text);
///   content type; for a choice, the moment of the chosen version. The moment of a version is in
///   its key.
final class ObjectRows implements RowType<ListingRow> {
  private static final int VERSION = 1;
  private static final int DELETED = 1;
  private static final int ETAG_IS_MD5 = 2;
  private static final int OWN_CONTENT_TYPE_CLOCK = 4;
  private static final int OWN_METADATA_CLOCK = 8;
  private static final int CHOSEN = 16;
  private static final int MARKER = 32;
  private static final CharMatcher HEX = CharMatcher.anyOf("0123456789abcdef").precomputed();
  private static final int MD5_DIGITS = 32;

  private static final Comparator<ListingRow> DATA_ORDER =
      Comparator.comparing(ListingRow::data)
          .thenComparing(ListingRow::deleted)
          .thenComparing(row -> row.version().marker())
          .thenComparing(row -> ListedForm.parse(row.etag()).rank())
          .thenComparing(ListingRow::etag)
          .thenComparingLong(ListingRow::size)
          .thenComparingInt(ListingRow::policy)
          .thenComparing(row -> row.version().chosen());

  private static final Comparator<ListingRow> CONTENT_TYPE_ORDER =
      Comparator.comparing(ListingRow::contentTypeClock).thenComparing(ListingRow::contentType);

  @Override
  public String name(ListingRow row) {
    return VersionKey.of(row.name(), row.version().moment());
  }

  @Override
  public boolean isVersion(ListingRow row) {
    return row.version().marker() || !row.version().moment().equals(Timestamp.ZERO);
  }

  @Override
  public ListingRow merge(ListingRow a, ListingRow b) {
    ListingRow data = DATA_ORDER.compare(a, b) >= 0 ? a : b;
    ListingRow type = CONTENT_TYPE_ORDER.compare(a, b) >= 0 ? a : b;
    return new ListingRow(
        data.name(),
        data.data(),
        type.contentTypeClock(),
        Timestamp.max(a.metadata(), b.metadata()),
        data.deleted(),
        data.size(),
        data.etag(),
        type.contentType(),
        data.policy(),
        data.version());
  }

  /// The deletion counts as new, so that it is not forgotten before other replicas know it. But it
  /// does not win against any change that came after the original deletion.
  @Override
  public ListingRow deletedAgain(ListingRow row, Timestamp deleted, Timestamp now) {
    if (row.data().isAfter(deleted)) {
      return row;
    }
    return new ListingRow(
        row.name(),
        deleted,
        row.contentTypeClock(),
        Timestamp.max(row.metadata(), now),
        true,
        0,
        "",
        row.contentType(),
        row.policy(),
        new ListedVersion(row.version().moment(), Timestamp.ZERO, false));
  }

  @Override
  public boolean isLive(ListingRow row) {
    return !row.deleted() || row.version().marker();
  }

  @Override
  public List<Timestamp> clocks(ListingRow row) {
    return List.of(row.data(), row.contentTypeClock(), row.metadata());
  }

  @Override
  public void check(ListingId listing, ListingRow row) {
    EntryChecks.check(listing.path(), row);
  }

  @Override
  public int policy(ListingRow row) {
    return row.policy();
  }

  @Override
  public boolean listsOwnPolicyOnly() {
    return true;
  }

  /// The current version of a name with versions is counted separately, see [ListingTransaction].
  @Override
  public void count(ListingRow row, Totals.Sum sum, int sign) {
    boolean counts = !row.deleted() && !isVersion(row);
    sum.add(row.policy(), sign, counts ? sign : 0, sign * row.size());
  }

  @Override
  public byte[] encode(ListingRow row) {
    boolean md5 = isMd5(row.etag());
    boolean ownType = !row.contentTypeClock().equals(row.data());
    boolean ownMetadata = !row.metadata().equals(row.data());
    boolean chosen = !row.version().chosen().equals(Timestamp.ZERO);
    int flags =
        (row.deleted() ? DELETED : 0)
            | (md5 ? ETAG_IS_MD5 : 0)
            | (ownType ? OWN_CONTENT_TYPE_CLOCK : 0)
            | (ownMetadata ? OWN_METADATA_CLOCK : 0)
            | (chosen ? CHOSEN : 0)
            | (row.version().marker() ? MARKER : 0);
    RecordWriter out = new RecordWriter().u8(VERSION).u8(flags).timestamp(row.data());
    if (ownType) {
      out.timestamp(row.contentTypeClock());
    }
    if (ownMetadata) {
      out.timestamp(row.metadata());
    }
    out.number(row.size()).number(row.policy());
    if (md5) {
      out.raw(HexFormat.of().parseHex(row.etag()));
    } else {
      out.text(row.etag());
    }
    out.array(row.contentType().getBytes(StandardCharsets.UTF_8));
    if (chosen) {
      out.timestamp(row.version().chosen());
    }
    return out.toBytes();
  }

  private static boolean isMd5(String etag) {
    return etag.length() == MD5_DIGITS && HEX.matchesAllOf(etag);
  }

  @Override
  public ListingRow decode(String name, byte[] bytes) throws KeyValueFault {
    RecordReader in = new RecordReader(bytes, VERSION);
    int flags = in.u8();
    Timestamp data = in.timestamp();
    Timestamp type = (flags & OWN_CONTENT_TYPE_CLOCK) != 0 ? in.timestamp() : data;
    Timestamp metadata = (flags & OWN_METADATA_CLOCK) != 0 ? in.timestamp() : data;
    long size = in.number();
    int policy = in.smallNumber();
    String etag =
        (flags & ETAG_IS_MD5) != 0 ? HexFormat.of().formatHex(in.raw(MD5_DIGITS / 2)) : in.text();
    String contentType = in.text();
    Timestamp chosen = (flags & CHOSEN) != 0 ? in.timestamp() : Timestamp.ZERO;
    in.end();
    if (size < 0) {
      throw RecordReader.corrupt("a negative size");
    }
    return new ListingRow(
        VersionKey.name(name),
        data,
        type,
        metadata,
        (flags & DELETED) != 0,
        size,
        etag,
        contentType,
        policy,
        new ListedVersion(moment(name), chosen, (flags & MARKER) != 0));
  }

  private static Timestamp moment(String key) throws KeyValueFault {
    try {
      return VersionKey.moment(key);
    } catch (IllegalArgumentException e) {
      throw RecordReader.corrupt("a version without a moment");
    }
  }
}
