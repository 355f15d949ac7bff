package org.martlet.storageservice;

import java.util.Optional;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.common.protocol.S3Etags;
import org.martlet.storageservice.container.Caller;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.object.ObjectAccess;
import org.martlet.storageservice.object.ObjectLayer;
import org.martlet.storageservice.object.Objects;
import org.martlet.storageservice.object.Reading;
import org.martlet.storageservice.object.WriteCondition;

/// Lets conditions name large objects and symlinks by the ETags of [S3Etags], which no device
/// knows. The condition of a change becomes an [EtagCondition].
public final class MarkedEtags extends ObjectLayer {

  private final ObjectAccess access;

  MarkedEtags(Objects below, ObjectAccess access) {
    super(below);
    this.access = access;
  }

  /// The ETag of an object that was read, marked if it is not the MD5 of the content; without
  /// quotes, and empty if the object has none.
  public static String of(Headers attributes) {
    String etag = Conditions.unquoted(attributes.getOr("ETag", ""));
    return isStatic(attributes) || isDynamic(attributes) ? S3Etags.marked(etag) : etag;
  }

  static boolean isStatic(Headers attributes) {
    return attributes.contains(Attributes.SLO_FLAG);
  }

  static boolean isDynamic(Headers attributes) {
    return !attributes.getOr(Attributes.DLO_MANIFEST, "").isEmpty();
  }

  @Override
  public Found read(Caller caller, ObjectPath path, Reading how) throws InterruptedException {
    Conditions unmarked = how.conditions().withEtags(S3Etags::unmarked);
    if (!unmarked.equals(how.conditions())) {
      Found found = below.read(caller, path, how.with(how.selection().withConditions(unmarked)));
      if (found.isJoined()) {
        return found;
      }
      // A marked ETag names no plain object.
      found.discard();
    }
    return below.read(caller, path, how);
  }

  @Override
  public Stored write(Caller caller, ObjectPath path, NewObject object, Body body)
      throws InterruptedException {
    return below.write(
        caller,
        path,
        object.onlyIf(EtagCondition.bound(object.condition(), below, access, caller, path)),
        body);
  }

  @Override
  public Deleted delete(Caller caller, ObjectPath path, Optional<WriteCondition> condition)
      throws InterruptedException {
    return below.delete(caller, path, EtagCondition.bound(condition, below, access, caller, path));
  }
}
