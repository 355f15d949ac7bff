package org.martlet.storageservice.object;

import org.martlet.clusterclient.backend.UnwantedBody;
import org.martlet.clusterclient.fragment.FragmentsBody;
import org.martlet.common.http.Body;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ObjectHead;
import org.martlet.storageservice.container.SharedMemory;
import org.martlet.storageservice.seal.Encryption;

/// An object that was found.
///
/// @param result which part of it the reader gets
/// @param attributes as stored, with `ETag`, `Last-Modified`, `Content-Length` or `Content-Range`
/// @param body read it to its end or close it; empty if no content was requested or allowed
/// @param path the path of the object; after a link, it is not the requested one
/// @param isJoined whether its content is joined from several objects
/// @param encryption how it is stored; attributes and body are plaintext
public record Found(
    Result result,
    Headers attributes,
    Body body,
    ObjectPath path,
    boolean isJoined,
    Encryption encryption) {
  /// An object that is not encrypted.
  public Found(Result result, Headers attributes, Body body, ObjectPath path, boolean isJoined) {
    this(result, attributes, body, path, isJoined, Encryption.NONE);
  }

  /// The content that the reader gets.
  public enum Result {
    WHOLE,
    /// The requested parts.
    PART,
    /// Nothing: the client already has this content.
    UNCHANGED,
    /// Nothing: a condition of the client does not hold.
    CONDITION_FAILED,
    /// Nothing: the requested parts lie beyond the object's end.
    BAD_RANGE;

    /// The result of the conditions on ETags for an object with this one.
    public static Result byTags(Conditions conditions, String etag) {
      return switch (conditions.statusByTags(etag)) {
        case 304 -> UNCHANGED;
        case 412 -> CONDITION_FAILED;
        default -> WHOLE;
      };
    }
  }

  public boolean isEncrypted() {
    return !(encryption instanceof Encryption.None);
  }

  /// Another view of the same object.
  public Found showing(Result other, Headers others, Body content) {
    return new Found(other, others, content, path, isJoined, encryption);
  }

  /// The large object that this manifest stands for.
  public Found joined(Result other, Headers others, Body content) {
    return new Found(other, others, content, path, true, encryption);
  }

  /// Its clocks, version and registers.
  public ObjectHead head() {
    return ObjectHead.of(200, attributes);
  }

  /// Whether the reader gets the object or a part of it.
  public boolean isContent() {
    return result == Result.WHOLE || result == Result.PART;
  }

  /// The same object. When its body ends, the memory is released, too.
  public Found during(SharedMemory.Part memory) {
    if (body.length() == 0) {
      memory.close();
      return this;
    }
    return showing(result, attributes, memory.during(body));
  }

  /// Waits for the devices of a body that [CodingStore] has left unopened.
  ///
  /// @return false if too few have it; the object may have been replaced
  boolean begins() throws InterruptedException {
    return !(body instanceof FragmentsBody fragments) || fragments.begin();
  }

  /// Discards the body without waiting for it.
  public void discard() {
    if (body instanceof FragmentsBody) {
      body.close();
    } else {
      UnwantedBody.discard(body);
    }
  }
}
