package org.martlet.control.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.martlet.control.cluster.Progress;

/// The cluster's machines and disks, and changes of them. No method admits a machine: a join token
/// would give a browser the cluster's secrets.
///
/// - Errors: an [IllegalArgumentException] if the cluster has no such machine or disk; an
///   [IOException] if this process is busy. Their messages are for operators.
/// - Threads: any; all methods may block.
public interface ClusterChanges {
  /// What an operator wants for a machine or a disk.
  enum Act {
    /// It hands over its data, and leaves.
    DRAIN,
    /// It is gone for good.
    DROP,
    /// Its removal is taken back.
    KEEP;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param disk empty for the whole machine
  record Wish(Act act, String machine, Optional<String> disk) {}

  /// A plan that an operator has seen and confirmed.
  ///
  /// @param revision of the record from which the plan was made
  /// @param changes as the plan names them
  record Order(Optional<Wish> wish, long revision, List<String> changes) {}

  /// @param installation how the cluster was installed
  /// @param builders their directory, if this process may change them
  /// @param progress of the latest change
  /// @param layout empty if the rings are built by hand
  record Machines(
      String installation,
      String clusterFile,
      Optional<String> builders,
      Optional<Progress> progress,
      @JsonProperty("record") Optional<LayoutReport.Members> layout) {
    public List<LayoutReport.Machine> members() {
      return layout.map(LayoutReport.Members::machines).orElse(List.of());
    }

    public Machines withOnly(List<LayoutReport.Machine> some) {
      return new Machines(
          installation,
          clusterFile,
          builders,
          progress,
          layout.map(all -> new LayoutReport.Members(all.revision(), some, all.pending())));
    }
  }

  /// What `martlet cluster show` prints, with `--json` and without.
  record Shown(LayoutReport layout, String text) {}

  /// @param answers whether the machine does
  record Disks(boolean answers, List<Disk> disks) {}

  /// @param filled whether it has all that the rings place on it
  record Disk(String name, String directory, boolean serves, boolean filled) {}

  /// @param revision of the layout from which the plan was made
  /// @param obstacles why it cannot be applied now
  /// @param text the plan as `martlet cluster apply` prints it
  @JsonPropertyOrder("plan")
  record Proposed(
      @JsonUnwrapped PlanReport plan,
      long revision,
      List<String> obstacles,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> text) {}

  Machines machines();

  Shown show() throws IOException, ClusterFacts.Refused;

  /// The disks that a machine has now, in the rings or not.
  ///
  /// @param machine the address of one of its storage servers
  Disks disks(String machine);

  /// What `martlet cluster apply` would do, after a wish if there is one. Nothing is changed.
  Proposed plan(Optional<Wish> wish, boolean withText) throws IOException, ClusterFacts.Refused;

  /// Puts the wish into the record, as `martlet cluster remove` does. No data moves.
  void mark(Order order) throws IOException, ClusterFacts.Refused;

  /// Also begins what `martlet cluster apply` does, which goes on after the return.
  void apply(Order order, String user) throws IOException, ClusterFacts.Refused;
}
