package org.martlet.clusterclient.fragment;

import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.martlet.clusterclient.fragment.SourceChoice.Prospect;
import org.martlet.clusterclient.fragment.SourceChoice.Way;
import org.martlet.common.erasure.Stripes.Span;

/// Gets one stripe after the other from the devices, and replaces those that fail or are late.
///
/// - Threads: the events of its read. It does nothing by itself: call [#gather] after each event.
final class StripeGatherer {
  /// What became of a stripe.
  enum Progress {
    GOT,
    WAITING,
    TOO_FEW
  }

  private final BodyRead read;
  private final Executor events;
  private final Whereabouts places;
  private final StripeDecoder decoder;
  private final int k;

  /// By slot.
  private final Map<Integer, FragmentSource> sources = new TreeMap<>();

  StripeGatherer(BodyRead read, Executor events) {
    this.read = read;
    this.events = events;
    this.places = new Whereabouts(read, events);
    this.decoder = new StripeDecoder(read.body().scheme(), read.tools());
    this.k = read.body().scheme().data();
  }

  boolean hasDecoded() {
    return decoder.hasDecoded();
  }

  /// Passes on the plan's present stripe if it is there, and otherwise asks for it. It is there
  /// only when enough devices have also answered for the rest of the plan.
  Progress gather(ReadPlan plan, Consumer<ReadChunk> taker) {
    Span window = plan.window();
    NavigableMap<Integer, FragmentSource> units = pull(window);
    BitSet needed = plan.needed();
    if (units.size() < k && !all(needed, source -> !source.owes(window))) {
      return ask(plan, needed);
    }
    if (!decoder.assemble(plan.pieces(), window, units, taker)) {
      return Progress.WAITING;
    }
    pass(window, needed);
    return Progress.GOT;
  }

  /// @return the sources that have the window
  private NavigableMap<Integer, FragmentSource> pull(Span window) {
    NavigableMap<Integer, FragmentSource> units = new TreeMap<>();
    sources.forEach(
        (slot, source) -> {
          source.pull(window);
          if (source.isClosed()) {
            if (!source.deservesRetry()) {
              places.forget(slot, source.node());
            }
          } else if (source.has(window)) {
            units.put(slot, source);
            if (source.isLate()) {
              source.setLate(false);
              places.trust(slot, source.node());
            }
          }
        });
    sources.values().removeIf(FragmentSource::isClosed);
    return units;
  }

  private Progress ask(ReadPlan plan, BitSet needed) {
    if (all(needed, source -> !source.isLate())) {
      return Progress.WAITING;
    }
    Span window = plan.window();
    SourceChoice choice = choose(needed);
    boolean isDirect = choice.way() == Way.DIRECT;
    for (int slot : choice.slots().stream().toArray()) {
      FragmentSource before = sources.get(slot);
      if (before == null || hasBetterPlace(slot, before) || (!isDirect && !before.covers(window))) {
        if (before != null) {
          before.close();
        }
        sources.put(
            slot,
            new FragmentSource(
                read,
                slot,
                places.best(slot),
                isDirect ? plan.direct(slot) : plan.decoding(),
                events));
      }
    }
    if (choice.way() != Way.SEARCH || places.search()) {
      return Progress.WAITING;
    }
    return sources.size() >= k || all(needed, source -> true) ? Progress.WAITING : Progress.TOO_FEW;
  }

  private boolean all(BitSet slots, Predicate<FragmentSource> holds) {
    for (int slot = slots.nextSetBit(0); slot >= 0; slot = slots.nextSetBit(slot + 1)) {
      FragmentSource source = sources.get(slot);
      if (source == null || !holds.test(source)) {
        return false;
      }
    }
    return true;
  }

  private SourceChoice choose(BitSet needed) {
    return SourceChoice.of(
        k, needed, IntStream.range(0, places.slots()).mapToObj(this::prospect).toList());
  }

  private Prospect prospect(int slot) {
    FragmentSource source = sources.get(slot);
    if (source == null || hasBetterPlace(slot, source)) {
      return places.prospect(slot);
    }
    return source.isLate() ? Prospect.DOUBTFUL : Prospect.OPEN;
  }

  private boolean hasBetterPlace(int slot, FragmentSource source) {
    return source.isLate()
        && places.prospect(slot) == Prospect.LIKELY
        && !places.best(slot).node().key().equals(source.node().key());
  }

  /// Ends a stripe, and closes the sources that have lost the race for it, or are no longer needed.
  private void pass(Span window, BitSet needed) {
    places.allowSearches();
    sources.forEach(
        (slot, source) -> {
          if (source.owes(window)) {
            if (source.isLate()) {
              read.suspects().add(source.node(), read.now());
              places.doubt(slot, source.node());
            }
            source.close();
          } else if (!source.pass(window)) {
            source.close();
          }
        });
    sources.values().removeIf(FragmentSource::isClosed);
    if (sources.size() > needed.cardinality()) {
      BitSet chosen = choose(needed).slots();
      sources.forEach(
          (slot, source) -> {
            if (!chosen.get(slot)) {
              source.close();
            }
          });
      sources.values().removeIf(FragmentSource::isClosed);
    }
  }

  /// How many devices the present stripe waits for.
  long awaited(ReadPlan plan) {
    return sources.values().stream().filter(source -> source.owes(plan.window())).count();
  }

  /// Counts the devices as late that the present stripe waits for, so that others are asked, too.
  void losePatience(ReadPlan plan) {
    sources.forEach(
        (slot, source) -> {
          if (source.owes(plan.window())) {
            source.setLate(true);
            places.doubt(slot, source.node());
          }
        });
  }

  void searchAgain() {
    places.allowSearches();
  }

  /// Ends all requests, and frees all memory. It can go on later, with any plan.
  void release() {
    sources.values().forEach(FragmentSource::close);
    sources.clear();
  }
}
