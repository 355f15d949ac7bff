package org.martlet.common.replication;

import java.util.Optional;
import java.util.stream.Stream;
import org.martlet.common.model.ObjectPath;

/// What a *loss record* lacks. Such a record takes the place of a damaged one, with its data clock,
/// no bytes, and one of the lowest ETags. So it hides all earlier states, and any sound replica or
/// later write replaces it. Of two loss records, the one that knows more wins.
///
/// - Source: `docs/adr/0073-loss-records.md`.
public enum Loss {
  /// Only the hash of the name, the version and the data clock are known.
  NAME(2),
  /// The name is known, too. It may have been a manifest or a delete marker, or locked.
  ATTRIBUTES(3),
  /// All is known but the bytes.
  BODY(4);

  private final int code;

  Loss(int code) {
    this.code = code;
  }

  public BodyEtag etag() {
    return new BodyEtag(0, code);
  }

  /// Empty for the ETag and size of any other record.
  public static Optional<Loss> of(long etagHigh, long etagLow, long size) {
    return etagHigh != 0 || etagLow < NAME.code || size != 0
        ? Optional.empty()
        : Stream.of(values()).filter(loss -> loss.code == etagLow).findAny();
  }

  /// Whether one of the cluster's own objects gets such a record: its absence would give or take
  /// rights, or hide that data is unreadable. All others are working state, which begins anew.
  public static boolean isKeptOfOwn(ObjectPath path) {
    return switch (path.account() + "/" + path.container()) {
      case ".users/keys" -> String.valueOf(path.object()).startsWith("id/");
      case ".users/users", ".users/policies", ".users/revocations" -> true;
      case ".users/remotes", ".users/realms", ".encryption/keys" -> true;
      default -> false;
    };
  }
}
