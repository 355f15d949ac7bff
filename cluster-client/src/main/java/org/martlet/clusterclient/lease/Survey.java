package org.martlet.clusterclient.lease;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.martlet.clusterclient.quorum.Electorate;
import org.martlet.common.http.Headers;
import org.martlet.common.http.Response;
import org.martlet.common.model.Timestamp;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.Standing;

/// What the responses of the primaries say together: whether the account or container exists, and
/// whether enough replicas have answered to know its settings.
///
/// The [Electorate] says which answers count. One that lacks the container counts like others.
final class Survey {
  private final Electorate electorate;
  private final Map<String, ListingHead> heads = new LinkedHashMap<>();

  Survey(Electorate electorate, Map<String, Response> responses) {
    this.electorate = electorate;
    responses.forEach(
        (device, response) -> {
          if (response.isSuccess() || response.status() == 404 || response.status() == 410) {
            heads.put(device, ListingHead.of(response));
          }
        });
  }

  /// The replicas that have it, by their devices.
  Map<String, ListingHead> live() {
    return Maps.filterValues(heads, ListingHead::exists);
  }

  /// Whether any replica has it, or remembers its deletion.
  boolean foundTrace() {
    return heads.values().stream().anyMatch(head -> head.exists() || head.isTombstone());
  }

  /// A deletion after the last PUT counts, unless objects have brought the container back, or most
  /// replicas have refused it.
  boolean exists() {
    Timestamp deleted = latest(ListingHead::deleted);
    return !live().isEmpty()
        && (!deleted.isAfter(latest(ListingHead::put))
            || live().values().stream().anyMatch(head -> head.deleted().equals(deleted))
            || isMajority(devices(head -> head.exists() && head.hasContent())));
  }

  /// The deletion before the present life. One that most replicas have refused does not count.
  Timestamp lastDeletion() {
    Timestamp deleted = latest(ListingHead::deleted);
    return latest(ListingHead::put).isAfter(deleted)
        ? deleted
        : live().values().stream().map(ListingHead::deleted).reduce(Timestamp.ZERO, Timestamp::max);
  }

  /// Whether the responses that are still missing cannot hold an acknowledged change alone.
  boolean isDecided() {
    return isMajority(heads.keySet());
  }

  /// The devices that have handed their replicas over, if it is decided only with them.
  Set<String> decidingLeft() {
    Map<String, Standing> all = standings();
    Map<String, Standing> others = Maps.filterValues(all, standing -> standing != Standing.LEFT);
    return isDecided() && !electorate.isHeard(others)
        ? Sets.difference(all.keySet(), others.keySet())
        : Set.of();
  }

  /// Whether these devices are enough, with those that have handed their replicas over.
  boolean isMajority(Collection<String> devices) {
    return electorate.isHeard(
        Maps.filterEntries(
            standings(), one -> one.getValue() == Standing.LEFT || devices.contains(one.getKey())));
  }

  private Map<String, Standing> standings() {
    return Maps.transformValues(heads, head -> Standing.of(head.headers()));
  }

  /// The device whose replica has the most rows.
  private Optional<String> fullest() {
    return live().entrySet().stream()
        .max(
            Map.Entry.comparingByValue(
                Comparator.comparing(ListingHead::weight)
                    .thenComparing(ListingHead::created, Comparator.reverseOrder())))
        .map(Map.Entry::getKey);
  }

  /// The counts and metadata of the fullest replica, with the clocks and the storage policy of all.
  /// Only if it [#exists].
  Headers facts() {
    Headers facts = fullest().map(heads::get).orElseThrow().headers().copy();
    Collection<ListingHead> live = live().values();
    live.stream()
        .map(ListingHead::created)
        .min(Comparator.naturalOrder())
        .ifPresent(first -> facts.set(BackendHeaders.TIMESTAMP, first.normal()));
    facts.set("X-PUT-Timestamp", latest(ListingHead::put).normal());
    facts.set(BackendHeaders.DELETE_TIMESTAMP, lastDeletion().internal());
    // Of two lives the later one counts; of two creations of one life, the earlier one.
    live.stream()
        .max(
            Comparator.comparing(ListingHead::deleted)
                .thenComparing(ListingHead::statusChanged, Comparator.reverseOrder()))
        .map(head -> head.headers().get(BackendHeaders.POLICY_INDEX))
        .ifPresent(policy -> facts.set(BackendHeaders.POLICY_INDEX, policy));
    return facts;
  }

  /// The response that tells that it does not exist.
  ListingHead absence() {
    return heads.values().stream()
        .filter(head -> !head.exists())
        .max(Comparator.comparing(ListingHead::deleted))
        .orElseThrow();
  }

  private Set<String> devices(Predicate<ListingHead> which) {
    return Maps.filterValues(heads, which::test).keySet();
  }

  private Timestamp latest(Function<ListingHead, Timestamp> clock) {
    return heads.values().stream().map(clock).reduce(Timestamp.ZERO, Timestamp::max);
  }
}
