package org.martlet.storageservice.copy;

/// What copies and comparisons have seen of the content of versions.
///
/// @param unchecked copies whose bytes no ETag or checksum of the source could prove
/// @param repaired earlier copies that have got their bytes again
/// @param heads versions whose plain HEAD was compared
/// @param parts parts and segments that were looked for here
/// @param bodies versions whose bytes were compared, all or some
/// @param bytes how many of those bytes
/// @param damaged versions whose bytes differ, or cannot be read here
public record ContentCounts(
    long unchecked, long repaired, long heads, long parts, long bodies, long bytes, long damaged) {
  public static final ContentCounts ZERO = new ContentCounts(0, 0, 0, 0, 0, 0, 0);
  public static final ContentCounts DAMAGED = new ContentCounts(0, 0, 0, 0, 0, 0, 1);
  static final ContentCounts UNCHECKED = new ContentCounts(1, 0, 0, 0, 0, 0, 0);
  static final ContentCounts REPAIRED = new ContentCounts(0, 1, 0, 0, 0, 0, 0);
  static final ContentCounts HEAD = new ContentCounts(0, 0, 1, 0, 0, 0, 0);

  static ContentCounts ofParts(long parts) {
    return new ContentCounts(0, 0, 0, parts, 0, 0, 0);
  }

  static ContentCounts ofBody(long bytes) {
    return new ContentCounts(0, 0, 0, 0, 1, bytes, 0);
  }

  public ContentCounts plus(ContentCounts other) {
    return new ContentCounts(
        unchecked + other.unchecked,
        repaired + other.repaired,
        heads + other.heads,
        parts + other.parts,
        bodies + other.bodies,
        bytes + other.bytes,
        damaged + other.damaged);
  }
}
