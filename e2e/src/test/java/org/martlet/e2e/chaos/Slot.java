package org.martlet.e2e.chaos;

/// The place of a disk.
///
/// @param machine from 1
record Slot(int machine, String disk) {
  @Override
  public String toString() {
    return "machine" + machine + "/" + disk;
  }
}
