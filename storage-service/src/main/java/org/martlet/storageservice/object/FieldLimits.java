package org.martlet.storageservice.object;

import com.google.common.base.Ascii;
import org.martlet.common.http.FieldName;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.model.RowLimits;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.container.Failure;

/// The limits for the name and the attributes of an object, whichever API, import or mirror writes
/// it. All later stages have room for what passes here, with all that they add.
///
/// Only a client's own fields count, in plaintext. So an object that was accepted once can also be
/// encrypted, and an upload that has begun can be completed.
///
/// - Source: `docs/adr/0089-the-first-stage-refuses.md`.
public final class FieldLimits {
  private static final int MAX_TYPE_BYTES = 8192;
  private static final int MAX_FIELD_BYTES = 16 << 10;
  private static final int MAX_BYTES = 64 << 10;
  private static final int MAX_COUNT = 1024;
  private static final int MAX_SHOWN = 128;

  private FieldLimits() {}

  /// @throws Failure `INVALID`, with the limit that is exceeded
  public static void check(ObjectPath path, Headers attributes) {
    try {
      RowLimits.checkNames(path);
    } catch (IllegalArgumentException e) {
      throw new Failure(Failure.Kind.INVALID, String.valueOf(e.getMessage()));
    }
    int bytes = 0;
    int count = 0;
    for (int i = 0; i < attributes.size(); i++) {
      String name = attributes.nameAt(i);
      int length = attributes.valueAt(i).length();
      boolean isType = FieldName.same(name, "Content-Type");
      if (isType) {
        mustFit(name, length, MAX_TYPE_BYTES, "bytes");
      } else if (Attributes.kind(name).isReplacedByPost()) {
        mustFit("The field " + name, name.length() + length, MAX_FIELD_BYTES, "bytes");
      }
      if (isType || isMetadata(name)) {
        bytes += name.length() + length;
        count++;
      }
    }
    mustFit("The object's metadata", bytes, MAX_BYTES, "bytes");
    mustFit("The object's metadata", count, MAX_COUNT, "fields");
  }

  /// An expiry does not count, because it has another name while an upload is open.
  private static boolean isMetadata(String name) {
    return Attributes.kind(name) == Attributes.Kind.METADATA && Attributes.isSecret(name);
  }

  private static void mustFit(String what, int amount, int max, String unit) {
    if (amount > max) {
      throw new Failure(
          Failure.Kind.INVALID,
          "%s has %d %s. Shorten it to %d or fewer."
              .formatted(Ascii.truncate(what, MAX_SHOWN, "..."), amount, unit, max));
    }
  }
}
