package org.martlet.common.disk;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;

/// The device failed an operation. The message names the operation, the file and the reason.
///
/// This class itself means that the device can no longer be trusted (EIO, a file system that became
/// read-only, missing permissions). The subclasses mean something less serious: [DiskFull] and
/// [DiskOutOfHandles].
public sealed class DiskFault extends IOException permits DiskFull, DiskOutOfHandles {
  /// `strerror` of ENOSPC and EDQUOT, of EMFILE and ENFILE: the JDK passes on the text and no
  /// number. musl has words of its own.
  private static final List<String> FULL =
      List.of("No space left on device", "quota exceeded", "Quota exceeded");

  private static final List<String> OUT_OF_HANDLES =
      List.of("Too many open files", "No file descriptors available");

  private final DiskOperation operation;
  private final Path path;

  public DiskFault(DiskOperation operation, Path path, IOException cause) {
    super(operation.verb() + " " + path + ": " + reason(cause), cause);
    this.operation = operation;
    this.path = path;
  }

  /// Converts an exception of the JDK.
  static DiskFault of(DiskOperation operation, Path path, IOException cause) {
    String reason = reason(cause);
    if (saysFull(reason)) {
      return new DiskFull(operation, path, cause);
    }
    if (OUT_OF_HANDLES.stream().anyMatch(reason::contains)) {
      return new DiskOutOfHandles(operation, path, cause);
    }
    return new DiskFault(operation, path, cause);
  }

  /// Whether the system's text for an error means that the space or the quota is used up.
  public static boolean saysFull(String reason) {
    return FULL.stream().anyMatch(reason::contains);
  }

  private static String reason(IOException cause) {
    String reason =
        cause instanceof FileSystemException failure ? failure.getReason() : cause.getMessage();
    return reason == null ? cause.getClass().getSimpleName() : reason;
  }

  public DiskOperation operation() {
    return operation;
  }

  public Path path() {
    return path;
  }
}
