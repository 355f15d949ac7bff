package org.martlet.launcher.store.remedies;

import java.util.List;
import java.util.stream.Stream;

/// The ways in which an object can be stored. Each has one name, and replaces an earlier state
/// of that name, which must never come back.
enum Form {
  SMALL(FileKind.ENTRY_BODY),
  BLOB(FileKind.BLOB),
  DELETED,

  /// A POST has changed its metadata, so its last log entry does not have its body.
  CHANGED,
  MULTIPART(FileKind.ENTRY_BODY, FileKind.BLOB),

  /// A multipart upload that is completed only after the damage.
  OPEN_UPLOAD,
  STATIC_LARGE(FileKind.ENTRY_BODY, FileKind.BLOB),
  DYNAMIC_LARGE(FileKind.ENTRY_BODY, FileKind.BLOB),
  CODED(FileKind.FRAGMENT),
  CODED_MULTIPART(FileKind.FRAGMENT),
  ENCRYPTED(FileKind.ENTRY_BODY),
  ENCRYPTED_BLOB(FileKind.BLOB),
  VERSIONED(FileKind.BLOB),
  DELETE_MARKER,
  LOCKED(FileKind.ENTRY_BODY);

  static final String FILES = "/files";
  static final String HISTORY = "/history";
  static final String VAULT = "/vault";
  static final List<String> BUCKETS = List.of(FILES, HISTORY, VAULT);

  private final List<FileKind> bodyKinds;

  Form(FileKind... bodyKinds) {
    this.bodyKinds = List.of(bodyKinds);
  }

  static List<Form> in(Topology topology) {
    return Stream.of(values()).filter(form -> !form.isCoded() || topology.hasThreeDisks()).toList();
  }

  /// Where the bytes lie that a client reads.
  List<FileKind> bodyKinds() {
    return bodyKinds;
  }

  boolean isCoded() {
    return this == CODED || this == CODED_MULTIPART;
  }

  String bucket() {
    return switch (this) {
      case VERSIONED, DELETE_MARKER -> HISTORY;
      case LOCKED -> VAULT;
      default -> FILES;
    };
  }

  /// No key is the beginning of another, so a report can be searched for it.
  String key() {
    return Cell.word(this) + ".bin";
  }

  String path() {
    return bucket() + "/" + key();
  }
}
