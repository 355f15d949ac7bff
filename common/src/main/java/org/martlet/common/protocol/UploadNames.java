package org.martlet.common.protocol;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.Timestamp;

/// The places of multipart uploads: an account of their own beside that of the future object.
/// Accounts whose names begin with a dot belong to the cluster, and clients cannot reach them.
///
/// - Source: docs/adr/0011-multipart-uploads.md.
public final class UploadNames {

  private static final String ACCOUNT = ".uploads_";
  private static final String UPLOADS = "~uploads";
  private static final String PARTS = "~parts-";

  /// Between an object's name and its upload's token, in the name of the record of an open upload.
  public static final String END_OF_KEY = "\1\1";

  private static final int DIGITS_OF_TIME = 16;
  private static final Pattern RECORD =
      Pattern.compile("(.+)" + END_OF_KEY + "([0-7][0-9a-f]{15})[0-9a-f]{16}", Pattern.DOTALL);

  private UploadNames() {}

  /// An upload that is open.
  ///
  /// @param object the name of the future object
  /// @param begun when it began
  public record Open(String object, Timestamp begun) {}

  /// The upload that the name of its record describes; empty if it is not such a name.
  public static Optional<Open> open(String record) {
    Matcher name = RECORD.matcher(record);
    if (!name.matches()) {
      return Optional.empty();
    }
    long ticks = Long.parseLong(name.group(2), DIGITS_OF_TIME);
    return ticks > Timestamp.MAX_TICKS
        ? Optional.empty()
        : Optional.of(new Open(name.group(1).replace("\1\2", "\1"), Timestamp.ofTicks(ticks)));
  }

  /// The id of the upload that the name of its record describes; empty if it is not such a name.
  public static Optional<String> idOf(String record) {
    Matcher name = RECORD.matcher(record);
    return name.matches() ? Optional.of(record.substring(name.start(2))) : Optional.empty();
  }

  /// How the names of the bytes of an upload's parts begin. `<number>/<attempt>` follows.
  public static String attempts(String id) {
    return id + "/bytes/";
  }

  /// The account for the uploads of another account.
  public static String account(String owner) {
    return ACCOUNT + owner;
  }

  /// The account to which the uploads in this account belong; empty if it is not one for uploads.
  public static Optional<String> ownerOf(String account) {
    return account.startsWith(ACCOUNT) && account.length() > ACCOUNT.length()
        ? Optional.of(account.substring(ACCOUNT.length()))
        : Optional.empty();
  }

  /// Whether an account holds a tenant's data, and not the cluster's own.
  public static boolean isOfTenant(String account) {
    return !account.startsWith(".") || ownerOf(account).isPresent();
  }

  /// The container with the open uploads to another container.
  public static ObjectPath uploads(ObjectPath container) {
    return ObjectPath.container(account(container.account()), container.container() + UPLOADS);
  }

  /// The container for the parts of uploads to another one.
  ///
  /// @param policy the storage policy that both have
  public static ObjectPath parts(ObjectPath container, int policy) {
    return ObjectPath.container(
        account(container.account()), container.container() + PARTS + policy);
  }

  /// The container to which the open uploads in this container go; empty if it is not one for them.
  public static Optional<ObjectPath> containerOfUploads(ObjectPath uploads) {
    String name = String.valueOf(uploads.container());
    int end = name.length() - UPLOADS.length();
    return ownerOf(uploads.account())
        .filter(owner -> end > 0 && name.endsWith(UPLOADS))
        .map(owner -> ObjectPath.container(owner, name.substring(0, end)));
  }

  /// The container to which the parts in this container belong; empty if it is not one for parts.
  public static Optional<ObjectPath> containerOfParts(ObjectPath parts) {
    String name = String.valueOf(parts.container());
    int end = name.lastIndexOf(PARTS);
    return ownerOf(parts.account())
        .filter(owner -> end > 0)
        .map(owner -> ObjectPath.container(owner, name.substring(0, end)));
  }

  /// The storage policy of a container for parts; empty if it is not one.
  public static OptionalInt policyOfParts(ObjectPath parts) {
    String name = String.valueOf(parts.container());
    String index = name.substring(name.lastIndexOf('-') + 1);
    return containerOfParts(parts).isPresent() && index.matches("[0-9]{1,9}")
        ? OptionalInt.of(Integer.parseInt(index))
        : OptionalInt.empty();
  }

  /// The container of parts that the record of an open upload names.
  public static Optional<ObjectPath> partsOfUpload(ObjectPath record, Headers attributes) {
    return PercentCoding.decodeName(attributes.getOr(Attributes.DLO_MANIFEST, ""))
        .filter(prefix -> prefix.indexOf('/') > 0)
        .map(prefix -> prefix.substring(0, prefix.indexOf('/')))
        .map(container -> ObjectPath.container(record.account(), container));
  }

  /// The id of the upload to which an object in a container for parts belongs.
  public static String uploadOfPart(String name) {
    return name.substring(0, Math.max(0, name.indexOf('/')));
  }

  /// The client's container for which a container, or an object in it, holds data.
  public static ObjectPath bucketOf(ObjectPath path) {
    return containerOfUploads(path)
        .or(() -> containerOfParts(path))
        .orElseGet(() -> new ObjectPath(path.account(), path.container(), null));
  }
}
