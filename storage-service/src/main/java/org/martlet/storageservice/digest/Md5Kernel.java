package org.martlet.storageservice.digest;

/// MD5's compression function for several messages at once, one in each lane.
///
/// - Threads: any; it has no state.
interface Md5Kernel {
  int lanes();

  /// @param registers register `r` of lane `l` is at `r * lanes + l`; they are updated
  /// @param words word `w` of lane `l` is at `w * lanes + l`; sixteen words are a block
  void compress(int[] registers, int[] words, int blocks);
}
