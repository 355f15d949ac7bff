package org.martlet.launcher.store.remedies;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.martlet.launcher.store.world.World;

/// Every kind of file is damaged under every form of object, and the manual's remedies follow.
///
/// - Source: `docs/internals/durability/remedies.md`.
@Tag("remedies")
@Tag("short")
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemedyTableIT {
  private static final String CHOSEN = System.getProperty("remedies.cells");

  /// The cells of the gate have each kind of file, each topology and each remedy.
  private static final List<String> FEW =
      List.of(
          "one-disk/orderly/(entry-body/flipped|blob/(flipped|away)|summaries/flipped)/all",
          "one-disk/orderly/((listings|notes|identity|cluster-file)/lost|key-file/flipped)/all",
          "one-disk/crash/(entry-(header|name)/(flipped|garbled)|(newest-)?volume/lost)/all",
          "one-disk/crash/(index|listings|last-pass)/flipped/all",
          "one-disk/orderly/blob/flipped/multipart",
          "one-of-three/orderly/((key-file|cluster-file)/flipped|whole-disk/lost)/all",
          "one-of-three/crash/(entry-header/garbled|(volume|fragment)/lost)/all",
          "all-of-three/orderly/(blob|fragment)/flipped/all",
          "source/orderly/blob/flipped/all",
          "destination/orderly/((entry-body|blob)/flipped|entry-name/garbled)/all");

  private StoredState state;

  static List<Cell> cells() {
    String usual = Boolean.getBoolean("sim.few") ? String.join("|", FEW) : ".*";
    String wanted = Objects.requireNonNullElse(CHOSEN, usual);
    return Cell.table().stream().filter(cell -> cell.toString().matches(wanted)).toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cells")
  void theRemediesBringBackWhatStillExists(Cell cell) throws IOException {
    Trial trial = new Trial(cell, stateFor(cell.topology()));
    try {
      trial.play();
    } catch (IOException | RuntimeException | AssertionError e) {
      String report = trial.report() + "\nThe servers have logged:\n" + state.world.log.last();
      // Its machines may hang, so the next cell gets others.
      close();
      throw new AssertionError(report, e);
    } finally {
      if (CHOSEN != null) {
        System.out.println("CELL " + trial.report());
      }
    }
    if (trial.hasBrokenPromises()) {
      throw new AssertionError(trial.report());
    }
    assertThat(state.world.log.defect()).isEmpty();
  }

  private StoredState stateFor(Topology topology) throws IOException {
    if (state == null || !state.fits(topology) || state.world.log.defect().isPresent()) {
      close();
      World world = new World();
      try {
        state = new StoredState(world, topology);
      } finally {
        if (state == null) {
          world.close();
        }
      }
    }
    return state;
  }

  @AfterAll
  void close() throws IOException {
    if (state != null) {
      state.close();
      state = null;
    }
  }
}
