package org.martlet.storageservice;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.storageservice.container.FewAtOnce;
import org.martlet.storageservice.container.LostFailure;

/// The cluster's own small objects. No client can reach them; they are replicated like all others.
/// [StoredDocument] gives one a type, and changes it.
///
/// - Errors: a [Failure]; an object is never reported as missing just because servers do not
///   answer. A [LostFailure] says that a user, a key or the like has no sound replica.
/// - Threads: any; blocks.
public interface SmallObjects extends ChangeMarks {
  /// The largest size of one object, unless its container was opened for more.
  int MAX_BYTES = 64 << 10;

  /// Makes the place of the objects, unless it exists. Writes do that by themselves.
  default void create() throws InterruptedException {}

  /// The newest content under a name. It includes all writes and deletions that ended before this
  /// call, through any proxy.
  Optional<byte[]> read(String name) throws InterruptedException;

  /// The same for a caller who builds on the content. Beside full disks, [#read] can return a write
  /// that has failed, and then the earlier content again. This fails instead.
  default Optional<byte[]> readLasting(String name) throws InterruptedException {
    return read(name);
  }

  /// As [#read], also while one of two replicas is away. The content may then be that of a
  /// write that has failed.
  default Optional<byte[]> readFromEither(String name) throws InterruptedException {
    return read(name);
  }

  /// Stores content under a name, in place of the earlier content.
  ///
  /// @param until when it expires; empty for never
  void write(String name, byte[] content, Optional<Instant> until) throws InterruptedException;

  /// Stores content in place of the content that the caller knows. Of several callers who do this
  /// at the same time, one succeeds at most.
  ///
  /// @param known empty if there must be none
  /// @param until when it expires; empty for never
  /// @return false if there is other content
  boolean replace(String name, Optional<byte[]> known, byte[] content, Optional<Instant> until)
      throws InterruptedException;

  /// @return false if there was no such object
  boolean delete(String name) throws InterruptedException;

  /// Names in the order of their bytes.
  ///
  /// @param after only names after it; empty for all
  List<String> list(String prefix, String after, int limit) throws InterruptedException;

  /// @param found may be fewer than requested even if more follow
  /// @param last the name after which the next page begins; empty at the end
  record Page<T>(List<T> found, Optional<String> last) {}

  /// Lists names, and reads what they stand for, a few at a time. It skips lost objects, which
  /// the status names.
  default <T> Page<T> page(String prefix, String after, int limit, FewAtOnce.Search<String, T> read)
      throws InterruptedException {
    List<String> names = list(prefix, after, limit);
    return new Page<>(
        FewAtOnce.found(
            names,
            16,
            name -> {
              try {
                return read.find(name);
              } catch (LostFailure lost) {
                return Optional.empty();
              }
            }),
        names.size() < limit ? Optional.empty() : Optional.of(names.getLast()));
  }

  /// One of the cluster's own accounts.
  @FunctionalInterface
  interface Account {
    /// @param maxBytes of one object
    SmallObjects open(String container, int maxBytes);
  }
}
