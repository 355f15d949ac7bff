package org.martlet.control.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.control.operator.Words;

/// The bodies that a policy keeps apart from their records. Part of [ClusterStatus], and of its
/// JSON.
///
/// @param scheme null if the policy keeps whole copies, for objects of other policies
/// @param needed fragments that give a body back
/// @param total fragments of a whole body
/// @param fewest fragments that every body has online
/// @param text says that
/// @param fragments on the devices that answer
/// @param bodies how many have 0, 1, 2 … fragments, as of the last passes of repair
/// @param failures what further ones would cost, at worst
/// @param weaknesses of the rings, whatever is online
public record Erasure(
    int policy,
    String name,
    @Nullable String scheme,
    int needed,
    int total,
    int fewest,
    String text,
    long fragments,
    long fragmentBytes,
    List<Long> bodies,
    Repair repair,
    List<Failure> failures,
    Weaknesses weaknesses) {

  /// @param done fragments of the present backlog, or of the last one
  /// @param etaSeconds until the last device is done; null without a basis for an estimate
  /// @param copied since the devices were opened, as the next two
  public record Repair(
      long done, long left, @Nullable Long etaSeconds, long copied, long rebuilt, long handedOver) {
    @JsonProperty
    public String text() {
      return left == 0
          ? "nothing left"
          : "%s of %s fragments done%s"
              .formatted(
                  Words.count(done),
                  Words.count(done + left),
                  etaSeconds == null ? "" : ", " + Words.roughly(etaSeconds) + " left");
    }
  }

  /// @param of `disk` or `machine`
  /// @param count how many more of them fail
  /// @param fragments that every body still has
  /// @param replicas that every record still has
  /// @param majority whether every record still has a majority
  /// @param bodies what that means for them, as a text
  /// @param records the same
  public record Failure(
      String of,
      int count,
      int fragments,
      int replicas,
      boolean majority,
      String bodies,
      String records) {}

  /// @param crowdedMachine one of several that has more than m fragments of some bodies; or null
  /// @param recordsMachine one that has all replicas of some records, although their bodies outlive
  ///     it; or null
  /// @param weakPolicies those with fewer than m+1 replicas
  record Weaknesses(
      @Nullable String crowdedMachine,
      @Nullable String recordsMachine,
      List<String> weakPolicies) {}

  long bodiesBelow(int fragments) {
    return bodies.stream().limit(fragments).mapToLong(Long::longValue).sum();
  }

  /// Whether some bodies may have too few fragments online to be read.
  boolean lacksFragments() {
    return fewest < needed;
  }
}
