package org.martlet.control.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.json.OrEmpty;
import org.martlet.control.layout.Presence;

/// The output of `martlet cluster show --json`.
@JsonPropertyOrder({"members", "figures"})
public record LayoutReport(@JsonUnwrapped Members members, @JsonUnwrapped Figures figures) {
  /// @param pending the changes that are not applied yet, in words
  public record Members(long revision, List<Machine> machines, List<String> pending) {}

  /// @param region empty in a cluster without regions
  @JsonInclude(NON_ABSENT)
  public record Machine(
      String name,
      String address,
      Presence presence,
      String zone,
      Optional<String> region,
      List<Disk> disks) {}

  /// @param share of all objects
  public record Disk(String name, long bytes, Presence presence, boolean inRings, double share) {}

  /// What takes long to compute.
  ///
  /// @param erasureOffer the best scheme for a cluster that has none
  /// @param failureOf by what fails: the worst case
  /// @param losses of each region and zone
  /// @param advice how to bear those
  @JsonInclude(NON_ABSENT)
  public record Figures(
      double replicas,
      long roomBytes,
      List<Erasure> erasure,
      Optional<Offer> erasureOffer,
      Map<String, Failure> failureOf,
      @JsonInclude(NON_EMPTY) @OrEmpty List<Loss> losses,
      @JsonInclude(NON_EMPTY) @OrEmpty List<String> advice) {}

  /// @param kind `region` or `zone`
  public record Loss(String kind, String name, Failure failure) {}

  /// @param policy empty, as the next two, if it is not in the layout
  @JsonInclude(NON_ABSENT)
  @JsonPropertyOrder({"ring", "offer", "policy"})
  public record Erasure(
      String ring,
      @JsonUnwrapped Offer offer,
      Optional<String> policy,
      Optional<String> storageClass,
      @JsonProperty("default") Optional<Boolean> isDefault) {}

  public record Offer(String scheme, long roomBytes, int survivesDisks, int survivesMachines) {}

  public record Failure(
      double withoutMajority,
      double withoutReplica,
      @JsonInclude(NON_DEFAULT) @OrEmpty double withoutNewest,
      String text) {}
}
