package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.UploadNames;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.container.ListingPart;

/// Makes names for open uploads, so that listings sort them by key, in the order of bytes, and then
/// by time.
///
/// - Shape: the key, [#END], the token. The end mark sorts before every other continuation of a
///   key. To make that sure, a `\1` in a key is written as `\1\2`.
final class UploadKeys {
  private static final String END = UploadNames.END_OF_KEY;
  private static final String AFTER_ALL_TOKENS = "\1\2";
  private static final String AFTER_ALL_KEYS = "\uDBFF\uDFFF";
  private static final int TOKEN = 32;

  private UploadKeys() {}

  /// The object that records an open upload.
  static ObjectPath record(ObjectPath path, UploadToken token) {
    ObjectPath uploads =
        UploadNames.uploads(ObjectPath.container(path.account(), String.valueOf(path.container())));
    return ObjectPath.object(
        uploads.account(),
        String.valueOf(uploads.container()),
        escaped(String.valueOf(path.object())) + END + token);
  }

  private static String escaped(String key) {
    return key.replace("\1", "\1\2");
  }

  /// Converts a key, or the beginning of one, back to the form that clients know.
  static String unescaped(String name) {
    return name.replace("\1\2", "\1");
  }

  static Optional<Uploads.Listed.Upload> parse(UploadStore.Row row) {
    String name = row.name();
    int end = name.length() - TOKEN - END.length();
    return end > 0 && name.startsWith(END, end)
        ? UploadToken.parse(name.substring(end + END.length()))
            .map(
                token ->
                    new Uploads.Listed.Upload(
                        unescaped(name.substring(0, end)),
                        token,
                        UploadInitiator.in(row.type()),
                        row.storageClass()))
        : Optional.empty();
  }

  /// @throws Failure `INVALID` for a delimiter that may occur in tokens
  static ListingPart listing(Uploads.Wanted wanted) {
    if (wanted.delimiter().matches("[0-9a-f\1]+")) {
      throw new Failure(
          Failure.Kind.INVALID,
          "Multipart uploads cannot be listed with the delimiter " + wanted.delimiter());
    }
    return new ListingPart(
        wanted.limit(),
        after(wanted),
        "",
        escaped(wanted.prefix()),
        escaped(wanted.delimiter()),
        Optional.empty(),
        false);
  }

  private static String after(Uploads.Wanted wanted) {
    String key = escaped(wanted.afterKey());
    if (key.isEmpty()) {
      return "";
    }
    if (!wanted.delimiter().isEmpty()
        && wanted.afterKey().startsWith(wanted.prefix())
        && wanted.afterKey().indexOf(wanted.delimiter(), wanted.prefix().length()) >= 0) {
      return key + AFTER_ALL_KEYS;
    }
    return wanted.afterId().isEmpty() ? key + AFTER_ALL_TOKENS : key + END + wanted.afterId();
  }
}
