package org.martlet.containerserver.listing.row;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.martlet.common.kv.KeyRange;
import org.martlet.common.kv.KeyValueFamily;
import org.martlet.common.kv.KeyValueFault;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.replication.HashRange;
import org.martlet.common.replication.RowSpan;

/// The families of a device's listing database and the shape of their keys.
///
/// | family | key | value |
/// |---|---|---|
/// | `listings` | kind, hash, 0 | [ListingInfo] |
/// | `listings` | kind, hash, 1 | [Totals] |
/// | `listings` | 0 | format version, one byte |
/// | `listings` | 0, 1 | [DigestKey#check] of the key of all digests |
/// | `listings` | 0, 2 | how far the correction of [MultipartRows] is |
/// | `listings` | 0, 3, kind | empty; there until replicas have filled a new database |
/// | `listings` | 0, 5 | 2 bytes of the last commit's number |
/// | `listings` | 0, 16 | [BlockLap] |
/// | `rows` | kind, hash, [RowPlace], [VersionKey] in UTF-8 | a row, see [RowType] |
/// | `rows` | kind, hash, 2, 8 bytes of the name's hash | [DeletionMark] |
/// | `rows` | kind, hash, 5 | [AgeMark] |
/// | `rows` | kind, hash, [AgeKind], 4 bytes of a day, [VersionKey] in UTF-8 | see [AgeEntry] |
/// | `rows` | kind, hash, 8, [VersionKey] in UTF-8 | 4 bytes: the day of an [AgeKind#OLDER] entry |
/// | `digests` | kind, 0, first two bytes of the hash | digest of all listings there |
/// | `digests` | kind, 1, hash, first byte of the name's hash | digest of a listing's rows there |
/// | `digests` | kind, 2, hash | empty; there if the listing has ever had a [BlockEnd] |
/// | `digests` | kind, 2, hash, [VersionKey] in UTF-8 | [BlockEnd] |
/// | `digests` | 0, [RowPosition] | empty; there while that [BlockEnd] is not settled |
/// | `digests` | 1; and 1, the last commit's number | empty |
/// | `due` | hash of a container | [DueReport] |
/// | `misplaced` | hash of a container | [MisplacedMark] |
public final class ListingKeys {
  public static final KeyValueFamily LISTINGS = KeyValueFamily.forPoints("listings");
  public static final KeyValueFamily ROWS = KeyValueFamily.forScansAndProbes("rows");
  public static final KeyValueFamily DIGESTS = KeyValueFamily.forPoints("digests");
  public static final KeyValueFamily DUE = KeyValueFamily.forScans("due");
  public static final KeyValueFamily MISPLACED = KeyValueFamily.forScans("misplaced");
  public static final List<KeyValueFamily> FAMILIES =
      List.of(LISTINGS, ROWS, DIGESTS, DUE, MISPLACED);

  /// How many bits of a listing's hash select its leaf in the device's digests.
  public static final int TOP_LEAF_BITS = 16;

  private static final byte INFO = 0;
  private static final byte TOTALS = 1;
  private static final byte MARK = 2;
  private static final byte AGES = 5;
  private static final byte REPLACED = 8;
  private static final byte TOP_LEAF = 0;
  private static final byte NAME_LEAF = 1;
  private static final byte BLOCK_END = 2;
  private static final byte UNSETTLED = 0;
  private static final int BLOCK_PREFIX = 2 + ObjectHash.BYTES;
  private static final int ROW_PREFIX = 1 + ObjectHash.BYTES + 1;
  private static final int AGE_PREFIX = ROW_PREFIX + Integer.BYTES;

  private static final int LISTING_KEY = 1 + ObjectHash.BYTES + 1;

  private ListingKeys() {}

  public static byte[] format() {
    return new byte[] {0};
  }

  public static byte[] digestKey() {
    return new byte[] {0, 1};
  }

  public static byte[] partsRecount() {
    return new byte[] {0, 2};
  }

  /// The key of the sequence in the objects' log from which rows may not be synced.
  public static byte[] replayFrom() {
    return new byte[] {0, 4};
  }

  public static byte[] lastCommit() {
    return new byte[] {0, 5};
  }

  /// Also the beginning of the key that each commit replaces.
  public static byte[] anchor() {
    return new byte[] {1};
  }

  public static byte[] filling(ListingKind kind) {
    return new byte[] {0, 3, kind.code()};
  }

  /// The beginning of the keys of all listings of a kind.
  public static byte[] ofKind(ListingKind kind) {
    return new byte[] {kind.code()};
  }

  public static byte[] info(ListingId id) {
    return prefix(id, ObjectHash.BYTES + 2).put(INFO).array();
  }

  public static byte[] info(ListingKind kind, ObjectHash hash) {
    byte[] prefix = listing(kind, hash);
    byte[] key = Arrays.copyOf(prefix, prefix.length + 1);
    key[prefix.length] = INFO;
    return key;
  }

  public static byte[] totals(ListingId id) {
    return prefix(id, ObjectHash.BYTES + 2).put(TOTALS).array();
  }

  /// The beginning of the keys of a listing's state, totals and rows.
  public static byte[] listing(ListingKind kind, ObjectHash hash) {
    ByteBuffer key = ByteBuffer.allocate(1 + ObjectHash.BYTES).put(kind.code());
    hash.write(key);
    return key.array();
  }

  /// The listings of a kind whose hashes are in a range.
  public static KeyRange listings(ListingKind kind, HashRange range) {
    return KeyRange.of(
        listing(kind, range.first()), KeyRange.successor(listing(kind, range.last())));
  }

  /// The hash of the listing to which a key of state or totals belongs.
  public static ObjectHash hashOfListing(byte[] key) throws KeyValueFault {
    if (key.length != LISTING_KEY) {
      throw RecordReader.corrupt("a key of a wrong length");
    }
    return ObjectHash.read(ByteBuffer.wrap(key, 1, ObjectHash.BYTES));
  }

  public static boolean isInfo(byte[] key) {
    return key.length > ObjectHash.BYTES && key[key.length - 1] == INFO;
  }

  /// The beginning of the keys of all live, or all deleted, rows of a listing.
  public static byte[] rows(ListingId id, boolean live) {
    return rows(id, RowPlace.of(live));
  }

  public static byte[] rows(ListingId id, RowPlace place) {
    return prefix(id, ROW_PREFIX).put(place.code()).array();
  }

  /// The keys of a span's rows in one place.
  public static KeyRange rows(ListingId id, RowPlace place, RowSpan span) {
    byte[] head = rows(id, place);
    return KeyRange.of(
        span.after().isEmpty() ? head : past(id, place, span.after()),
        span.isOpen() ? KeyRange.successor(head) : past(id, place, span.to()));
  }

  /// The smallest key after that of a name.
  private static byte[] past(ListingId id, RowPlace place, String name) {
    return row(id, place, (name + '\0').getBytes(StandardCharsets.UTF_8));
  }

  /// The beginning of the keys of a listing's [DeletionMark]s.
  public static byte[] deletionMarks(ListingId id) {
    return prefix(id, ROW_PREFIX).put(MARK).array();
  }

  public static byte[] deletionMark(ListingId id, long nameHash) {
    return prefix(id, ROW_PREFIX + Long.BYTES).put(MARK).putLong(nameHash).array();
  }

  public static boolean isDeletionMark(byte[] rowKey) {
    return rowKey[ROW_PREFIX - 1] == MARK;
  }

  /// The key of a container's [AgeMark], which comes before its whole index by age.
  public static byte[] ages(ListingId id) {
    return prefix(id, ROW_PREFIX).put(AGES).array();
  }

  /// The first key past a container's index by age.
  public static byte[] pastAges(ListingId id) {
    return prefix(id, ROW_PREFIX).put((byte) (REPLACED + 1)).array();
  }

  /// @param name empty for the first one of the day
  public static byte[] age(ListingId id, AgeKind kind, long day, byte[] name) {
    return prefix(id, AGE_PREFIX + name.length)
        .put(kind.code())
        .putInt((int) day)
        .put(name)
        .array();
  }

  /// Where it says on which day another version took the place of a row.
  static byte[] replaced(ListingId id, String row) {
    byte[] name = row.getBytes(StandardCharsets.UTF_8);
    return prefix(id, ROW_PREFIX + name.length).put(REPLACED).put(name).array();
  }

  static long dayOf(byte[] ageKey) throws KeyValueFault {
    if (ageKey.length <= AGE_PREFIX) {
      throw RecordReader.corrupt("a key of a wrong length");
    }
    return Integer.toUnsignedLong(ByteBuffer.wrap(ageKey).getInt(ROW_PREFIX));
  }

  static String nameOf(byte[] ageKey) {
    return new String(ageKey, AGE_PREFIX, ageKey.length - AGE_PREFIX, StandardCharsets.UTF_8);
  }

  public static byte[] row(ListingId id, boolean live, byte[] name) {
    return row(id, RowPlace.of(live), name);
  }

  public static byte[] row(ListingId id, RowPlace place, byte[] name) {
    return prefix(id, ROW_PREFIX + name.length).put(place.code()).put(name).array();
  }

  /// Whether a key of the family of rows is that of an object or of an older version.
  public static boolean isRowWithContent(byte[] key) {
    byte place = key[ROW_PREFIX - 1];
    return place == RowPlace.LISTED.code() || place == RowPlace.OLDER.code();
  }

  /// The hash of the listing to which a row belongs.
  public static ObjectHash hashOfRow(byte[] key) {
    return ObjectHash.read(ByteBuffer.wrap(key, 1, ObjectHash.BYTES));
  }

  public static String rowName(byte[] key) {
    return new String(key, ROW_PREFIX, key.length - ROW_PREFIX, StandardCharsets.UTF_8);
  }

  public static byte[] topLeaf(ListingKind kind, int leaf) {
    return new byte[] {kind.code(), TOP_LEAF, (byte) (leaf >>> 8), (byte) leaf};
  }

  public static byte[] topLeaf(ListingId id) {
    return topLeaf(id.kind(), topLeafOf(id.hash()));
  }

  public static int topLeafOf(ObjectHash hash) {
    return (int) (hash.high() >>> (64 - TOP_LEAF_BITS));
  }

  /// The smallest key after all top leaves of a kind.
  public static byte[] pastTopLeaves(ListingKind kind) {
    return new byte[] {kind.code(), TOP_LEAF + 1};
  }

  public static int topLeafOf(byte[] key) throws KeyValueFault {
    if (key.length != 2 + TOP_LEAF_BITS / Byte.SIZE) {
      throw RecordReader.corrupt("a key of a wrong length");
    }
    return (key[2] & 0xff) << 8 | (key[3] & 0xff);
  }

  /// The beginning of the keys of a listing's name leaves.
  public static byte[] nameLeaves(ListingId id) {
    return nameLeafPrefix(id, ObjectHash.BYTES + 2).array();
  }

  public static byte[] nameLeaf(ListingId id, int leaf) {
    return nameLeafPrefix(id, ObjectHash.BYTES + 3).put((byte) leaf).array();
  }

  public static byte[] blockLap() {
    return new byte[] {0, 16};
  }

  /// The listings of all kinds, from that of a position on.
  public static KeyRange listingsFrom(RowPosition position) {
    return KeyRange.of(listing(position.kind(), position.hash()), null);
  }

  /// The beginning of the listing to which a key of state or totals belongs.
  public static RowPosition positionOfListing(byte[] key) throws KeyValueFault {
    return RowPosition.decode(Arrays.copyOf(key, key.length - 1), 0);
  }

  /// @param name empty for the key that says that the listing has ends, and with which all begin
  public static byte[] blockEnd(ListingId id, String name) {
    byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
    ByteBuffer key = ByteBuffer.allocate(BLOCK_PREFIX + utf8.length);
    id.hash().write(key.put(id.kind().code()).put(BLOCK_END));
    return key.put(utf8).array();
  }

  public static KeyRange blockEnds(ListingId id) {
    return KeyRange.of(blockEnd(id, "\0"), KeyRange.successor(blockEnd(id, "")));
  }

  public static String nameOfBlockEnd(byte[] key) {
    return new String(key, BLOCK_PREFIX, key.length - BLOCK_PREFIX, StandardCharsets.UTF_8);
  }

  public static byte[] unsettled(RowPosition end) {
    return Bytes.concat(new byte[] {UNSETTLED}, end.encode());
  }

  /// @param last inclusive; empty for all
  public static KeyRange unsettledUpTo(Optional<RowPosition> last) {
    return KeyRange.of(
        new byte[] {UNSETTLED},
        last.map(at -> Bytes.concat(unsettled(at), new byte[1]))
            .orElse(new byte[] {UNSETTLED + 1}));
  }

  public static RowPosition positionOfUnsettled(byte[] key) throws KeyValueFault {
    return RowPosition.decode(key, 1);
  }

  /// The key of a container's mark, in either family of marks.
  public static byte[] mark(ObjectHash container) {
    return container.bytes();
  }

  private static ByteBuffer nameLeafPrefix(ListingId id, int bytes) {
    ByteBuffer key = ByteBuffer.allocate(bytes).put(id.kind().code()).put(NAME_LEAF);
    id.hash().write(key);
    return key;
  }

  private static ByteBuffer prefix(ListingId id, int bytes) {
    ByteBuffer key = ByteBuffer.allocate(bytes).put(id.kind().code());
    id.hash().write(key);
    return key;
  }
}
