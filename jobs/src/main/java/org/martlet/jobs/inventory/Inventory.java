package org.martlet.jobs.inventory;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.storageservice.seal.Encryption;

/// An inventory of a bucket, as its owner wants it.
///
/// @param enabled whether reports are written; if not, it is only stored
/// @param target where the reports go
/// @param isWeekly on Sundays only, not every day
/// @param hasVersions whether reports list all versions, not only current objects
/// @param fields the optional columns, in the owner's order
/// @param filter only keys that begin with this are listed
/// @param user who set it up, for whom the policies of both buckets are checked
public record Inventory(
    String id,
    boolean enabled,
    Target target,
    boolean isWeekly,
    boolean hasVersions,
    List<Field> fields,
    Optional<String> filter,
    String user) {
  private static final String LIST = ",";
  private static final Set<String> NAMES =
      Set.of(
          "id",
          "on",
          "bucket",
          "account",
          "prefix",
          "weekly",
          "versions",
          "fields",
          "filter",
          "by",
          "sse",
          "kms");

  /// The first of January 1970 was a Thursday.
  private static final long FIRST_SUNDAY = 3;

  private static final long WEEK = 7;

  /// The place for reports. The bucket belongs to the same account as the one that they are about.
  ///
  /// @param account as the owner wrote it
  /// @param prefix the beginning of the reports' keys
  /// @param encryption SSE-S3, SSE-KMS with a key id, or the destination's default
  public record Target(
      String bucket, Optional<String> account, Optional<String> prefix, Encryption encryption) {
    public static Encryption kms(String keyId) {
      return new Encryption.Kms(Optional.of(keyId), Optional.empty(), false);
    }

    public Optional<String> kmsKeyId() {
      return encryption instanceof Encryption.Kms kms ? kms.keyId() : Optional.empty();
    }

    public boolean hasServerKey() {
      return encryption instanceof Encryption.ServerKey;
    }
  }

  public Inventory {
    fields = List.copyOf(fields);
  }

  /// Whether it is time for another report.
  ///
  /// @param last the day of the last report
  public boolean isDue(long last, long today) {
    return last < (isWeekly ? today - Math.floorMod(today - FIRST_SUNDAY, WEEK) : today);
  }

  /// The form in the bucket's attribute: an ASCII text, `name=value&...`, percent-encoded.
  public String stored() {
    QueryString out =
        QueryString.empty()
            .add("id", id)
            .add("on", Boolean.toString(enabled))
            .add("bucket", target.bucket);
    target.account.ifPresent(account -> out.add("account", account));
    target.prefix.ifPresent(prefix -> out.add("prefix", prefix));
    if (target.hasServerKey()) {
      out.add("sse", "true");
    }
    target.kmsKeyId().ifPresent(key -> out.add("kms", key));
    out.add("weekly", Boolean.toString(isWeekly))
        .add("versions", Boolean.toString(hasVersions))
        .add("fields", fields.stream().map(Field::text).collect(Collectors.joining(LIST)));
    filter.ifPresent(prefix -> out.add("filter", prefix));
    return out.add("by", user).toString();
  }

  /// Reads the result of [#stored].
  ///
  /// @throws IllegalArgumentException if the text is invalid, or has anything that this program
  ///     does not know
  public static Inventory parse(String stored) {
    QueryString in = QueryString.parse(stored);
    for (String name : in.names()) {
      if (!NAMES.contains(name)) {
        throw new IllegalArgumentException(
            "an inventory says \"" + name + "\", which is not known here");
      }
    }
    return new Inventory(
        text(in, "id"),
        text(in, "on").equals("true"),
        new Target(
            text(in, "bucket"),
            Optional.ofNullable(in.get("account")),
            Optional.ofNullable(in.get("prefix")),
            Optional.ofNullable(in.get("kms"))
                .map(Target::kms)
                .orElse(in.get("sse") == null ? Encryption.BY_DEFAULT : Encryption.SERVER_KEY)),
        text(in, "weekly").equals("true"),
        text(in, "versions").equals("true"),
        Stream.of(text(in, "fields").split(LIST, -1))
            .filter(name -> !name.isEmpty())
            .map(Inventory::field)
            .toList(),
        Optional.ofNullable(in.get("filter")),
        text(in, "by"));
  }

  private static Field field(String name) {
    return Field.of(name)
        .orElseThrow(
            () -> new IllegalArgumentException("an inventory wants the unknown column " + name));
  }

  private static String text(QueryString in, String name) {
    @Nullable String value = in.get(name);
    if (value == null) {
      throw new IllegalArgumentException("an inventory lacks \"" + name + "\"");
    }
    return value;
  }
}
