package org.martlet.common.fragment;

/// What became of an item that a device was asked to drop. On the wire by its position.
public enum DropResult {
  /// The device does not have it now, whether or not it had it before.
  GONE,
  /// One of the device's conditions does not hold. Ask again later.
  KEPT
}
