package org.martlet.e2e.chaos;

/// What several clients do at the same time to a few names, for one round. It notes each request
/// in the round's history, as reads and writes of registers.
///
/// A name and its row in a listing are two registers: while a write is under way, either may show
/// it first.
///
/// Threads: any.
interface Workload {
  /// One client's turn: a few requests without a pause.
  ///
  /// @param topic the same for all clients that act now, so that they choose the same name
  void act(Caller caller, int topic);

  /// Reads all that it has written.
  void review(Caller caller);
}
