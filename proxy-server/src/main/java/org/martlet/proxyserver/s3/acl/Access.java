package org.martlet.proxyserver.s3.acl;

import java.util.ArrayList;
import java.util.List;
import org.martlet.common.http.Headers;
import org.martlet.storageservice.container.PublicAcl;

/// The rights of others to a bucket or an object, as a container's ACLs: lists with commas.
///
/// @param read who may list the bucket or read the object; empty for nobody
/// @param write who may write and delete
public record Access(String read, String write) {
  static final Access NONE = new Access("", "");

  /// Reads the result of [#forObject].
  static Access ofObject(String acl) {
    List<String> read = new ArrayList<>(List.of(acl.split(",")));
    boolean allWrite = read.remove(PublicAcl.ALL_WRITE);
    return new Access(
        acl.equals(PublicAcl.NOBODY) ? "" : String.join(",", read),
        allWrite ? PublicAcl.EVERYBODY : "");
  }

  /// In the form of [org.martlet.storageservice.object.ObjectAcls].
  String forObject() {
    if (write.isEmpty()) {
      return read.isEmpty() ? PublicAcl.NOBODY : read;
    }
    return read.isEmpty() ? PublicAcl.ALL_WRITE : read + "," + PublicAcl.ALL_WRITE;
  }

  public boolean isOpen() {
    return !read.isEmpty() || !write.isEmpty();
  }

  /// As header fields for the servers. They replace both ACLs, so no earlier right remains.
  public Headers attributes() {
    return Headers.of("X-Container-Read", read, "X-Container-Write", write);
  }
}
