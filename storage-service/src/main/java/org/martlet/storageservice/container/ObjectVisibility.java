package org.martlet.storageservice.container;

/// Which stored states of an object a caller can read.
public enum ObjectVisibility {
  CURRENT,

  /// An object that has expired, but is still stored, can be read, too.
  EXPIRED,

  /// Besides expired objects, metadata from before a change that a disk has lost can be read. A
  /// service that copies objects must see that metadata to replace it.
  OUTDATED
}
