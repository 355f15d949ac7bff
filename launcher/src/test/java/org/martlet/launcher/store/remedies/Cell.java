package org.martlet.launcher.store.remedies;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One damage to one stored state. Every form of object is judged after it.
///
/// @param only the one form whose pieces are hit, so that no other loss can keep `status` unhealthy
///     in its place; empty for all forms
record Cell(Topology topology, Stop stop, FileKind kind, Harm harm, Optional<Form> only) {
  /// How the machines have stopped before the damage.
  enum Stop {
    ORDERLY,
    CRASH
  }

  enum Harm {
    FLIPPED,

    /// Eight bytes are wrong, which no checksum can correct.
    GARBLED,

    /// The file is missing for two days, and then the operator has it again.
    AWAY,
    LOST
  }

  static List<Cell> table() {
    List<Cell> cells = new ArrayList<>();
    for (Topology topology : Topology.values()) {
      for (Stop stop : Stop.values()) {
        for (FileKind kind : FileKind.values()) {
          for (Harm harm : kind.harmsIn(topology)) {
            if (stop == Stop.CRASH || kind != FileKind.NEWEST_VOLUME) {
              cells.add(new Cell(topology, stop, kind, harm, Optional.empty()));
            }
          }
        }
      }
      for (Form form : Form.in(topology)) {
        for (FileKind kind : form.bodyKinds()) {
          if (topology == Topology.ONE_DISK || kind == FileKind.FRAGMENT) {
            cells.add(new Cell(topology, Stop.ORDERLY, kind, Harm.FLIPPED, Optional.of(form)));
          }
        }
      }
    }
    return cells;
  }

  /// For example `one-disk/crash/entry-name/flipped/all`.
  @Override
  public String toString() {
    return Stream.of(topology, stop, kind, harm, only.map(Form::name).orElse("all"))
        .map(Cell::word)
        .collect(Collectors.joining("/"));
  }

  static String word(Object constant) {
    return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
