package org.martlet.common.model;

import com.google.common.base.Utf8;

/// The names and texts that a listing can store, show and replicate. Container servers refuse all
/// others, so proxies and object servers apply these checks before an object is committed.
///
/// - Errors: an [IllegalArgumentException], whose message a client may read.
public final class RowLimits {
  /// In UTF-8. It is twice the longest name of a client, since the names of uploads and of archived
  /// versions are longer than that of their object.
  public static final int MAX_NAME_BYTES = 8192;

  /// In UTF-8. The binary form of listings has 16 bits for a length.
  public static final int MAX_TEXT_BYTES = 0xffff;

  private RowLimits() {}

  /// Checks the row of an object.
  public static void check(ObjectPath container, String name, String etag, String contentType) {
    checkNames(container);
    checkObjectName(name);
    checkLength("The ETag", etag, MAX_TEXT_BYTES);
    checkLength("The content type", contentType, MAX_TEXT_BYTES);
  }

  /// Checks each name of a path.
  public static void checkNames(ObjectPath path) {
    checkName(path.account());
    if (path.container() != null) {
      checkName(path.container());
    }
    if (path.object() != null) {
      checkObjectName(path.object());
    }
  }

  /// Only reserved names, which begin with NUL, may have further ones.
  private static void checkObjectName(String name) {
    checkName(name);
    if (name.indexOf('\0') > 0) {
      throw new IllegalArgumentException("A name cannot have the character NUL.");
    }
  }

  public static void checkName(String name) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException("A name cannot be empty.");
    }
    checkLength("A name", name, MAX_NAME_BYTES);
  }

  /// Half of a surrogate pair has no form in UTF-8, so two names with one could become equal.
  private static void checkLength(String what, String text, int max) {
    int bytes;
    try {
      bytes = Utf8.encodedLength(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(what + " is not valid Unicode.", e);
    }
    if (bytes > max) {
      throw new IllegalArgumentException(
          "%s has %d bytes in its listing, which takes up to %d.".formatted(what, bytes, max));
    }
  }
}
