package org.martlet.common.protocol;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.martlet.common.erasure.BodyId;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.erasure.Stripes;
import org.martlet.common.http.Headers;

/// Describes a body that lies in fragments. Its record and each of its fragments store this.
///
/// @param policy the index of the policy whose body ring holds the fragments
/// @param recordPolicy the index of the policy whose object ring holds the record
/// @param size of the stored body, which may be encrypted
/// @param crc32c of the stored body
/// @param fragmentCrcs the CRC-32C of each fragment, by index
/// @param commitBy devices refuse the record after this time; cut to milliseconds
/// @param isEncrypted whether the stored body is ciphertext; a full compaction counts the others
public record CodedBody(
    BodyId id,
    int policy,
    int recordPolicy,
    Scheme scheme,
    long size,
    int crc32c,
    List<Integer> fragmentCrcs,
    Instant commitBy,
    boolean isEncrypted) {
  /// No [#text] is longer.
  public static final int MAX_TEXT = 512;

  /// Stands for the fields, the unit and the matrix.
  private static final String LAYOUT = "1";

  private static final String ENCRYPTED = LAYOUT + "e";
  private static final int FIXED_FIELDS = 9;
  private static final HexFormat HEX = HexFormat.of();

  public CodedBody {
    if (policy < 0 || recordPolicy < 0 || size < 0 || commitBy.isBefore(Instant.EPOCH)) {
      throw new IllegalArgumentException("a policy, the size or the time is negative");
    }
    if (fragmentCrcs.size() != scheme.fragments()) {
      throw new IllegalArgumentException(
          fragmentCrcs.size() + " checksums do not fit the scheme " + scheme);
    }
    fragmentCrcs = List.copyOf(fragmentCrcs);
    commitBy = commitBy.truncatedTo(ChronoUnit.MILLIS);
  }

  /// Describes a body in the clear.
  public CodedBody(
      BodyId id,
      int policy,
      int recordPolicy,
      Scheme scheme,
      long size,
      int crc32c,
      List<Integer> fragmentCrcs,
      Instant commitBy) {
    this(id, policy, recordPolicy, scheme, size, crc32c, fragmentCrcs, commitBy, false);
  }

  /// The body that an object's attributes name, if the object is coded.
  ///
  /// @throws IllegalArgumentException if the attribute is malformed
  public static Optional<CodedBody> in(Headers attributes) {
    return Optional.ofNullable(attributes.get(Attributes.CODED)).map(CodedBody::parse);
  }

  /// @throws IllegalArgumentException unless [#text] could have written it
  public static CodedBody parse(String text) {
    if (text.length() > MAX_TEXT) {
      throw new IllegalArgumentException("not a coded body: " + text.length() + " characters");
    }
    try {
      CodedBody body = of(text.split(";", -1));
      if (!body.text().equals(text)) {
        throw new IllegalArgumentException("a field is not in its exact form");
      }
      return body;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("not a coded body (" + e.getMessage() + "): " + text, e);
    }
  }

  private static CodedBody of(String[] fields) {
    if (!fields[0].equals(LAYOUT) && !fields[0].equals(ENCRYPTED)) {
      throw new IllegalArgumentException("this release knows only layout " + LAYOUT);
    }
    if (fields.length < FIXED_FIELDS) {
      throw new IllegalArgumentException("fields are missing");
    }
    return new CodedBody(
        BodyId.parse(fields[1]),
        Integer.parseInt(fields[2]),
        Integer.parseInt(fields[3]),
        new Scheme(Integer.parseInt(fields[4]), Integer.parseInt(fields[5])),
        Long.parseLong(fields[6]),
        HexFormat.fromHexDigits(fields[8]),
        Arrays.stream(fields).skip(FIXED_FIELDS).map(HexFormat::fromHexDigits).toList(),
        Instant.ofEpochMilli(Long.parseLong(fields[7])),
        fields[0].equals(ENCRYPTED));
  }

  /// The value of [Attributes#CODED]: ASCII without blanks or commas. Part of the disk format.
  public String text() {
    var text = new StringBuilder(isEncrypted ? ENCRYPTED : LAYOUT).append(';').append(id.text());
    text.append(';').append(policy).append(';').append(recordPolicy);
    text.append(';').append(scheme.data()).append(';').append(scheme.parity());
    text.append(';').append(size).append(';').append(commitBy.toEpochMilli());
    text.append(';').append(HEX.toHexDigits(crc32c));
    for (int crc : fragmentCrcs) {
      text.append(';').append(HEX.toHexDigits(crc));
    }
    return text.toString();
  }

  public Stripes stripes() {
    return new Stripes(scheme, size);
  }

  /// The length of every fragment.
  public long fragmentLength() {
    return stripes().fragmentLength();
  }

  /// Whether the body can have a fragment of this index. Whole copies may become more than they
  /// were, when their ring gets more replicas.
  public boolean hasIndex(int index) {
    return index >= 0 && index < (scheme.isCopies() ? Scheme.MAX_FRAGMENTS : scheme.fragments());
  }

  /// @param index one for which [#hasIndex] holds
  public int fragmentCrc(int index) {
    return scheme.isCopies() ? crc32c : fragmentCrcs.get(index);
  }
}
