package org.martlet.e2e.chaos;

import java.util.List;

/// Where the members of a cluster live: machines from 1, or as [ClusterShape] counts.
interface Network extends AutoCloseable {
  /// The member's address.
  String address(int member);

  /// The address at which replication reaches a node.
  default String replicationAddress(int member) {
    return address(member);
  }

  /// The same on all members.
  Ports ports();

  /// What a command of that member begins with.
  List<String> prefix(int member);

  /// From now on nothing that one sends reaches the other; nobody is told.
  void cut(int from, int to);

  /// Undoes every cut that does not concern this member.
  void healAllBut(int member);

  /// Undoes every cut.
  default void heal() {
    healAllBut(-1);
  }

  /// Takes the member's address away, and gives it another. Nothing may be cut.
  void move(int member);

  @Override
  void close();
}
