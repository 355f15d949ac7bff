package org.martlet.common.work;

import java.util.List;
import java.util.Optional;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.peer.ReplicaFault;

/// A page of what a device has found. It may be empty although more follows.
public interface Page<T> {
  List<T> items();

  /// A parameter of the request for the next page; empty after the last.
  Optional<String> next();

  /// Reads pages.
  @FunctionalInterface
  interface Source<T> {
    /// @param from the `next` of the previous page; empty for the first
    Page<T> read(Optional<String> from) throws ReplicaFault;
  }

  /// Work with one item.
  @FunctionalInterface
  interface Step<T> {
    void with(T item) throws ReplicaFault;
  }

  static <T> Page<T> of(List<T> items, Optional<String> next) {
    record Plain<T>(List<T> items, Optional<String> next) implements Page<T> {}
    return new Plain<>(List.copyOf(items), next);
  }

  /// Asks a device for one page.
  ///
  /// @param path with a query of at least one parameter
  /// @param parameter the name of the one for `from`
  /// @param max the most bytes of the answer
  /// @throws ReplicaFault also if the answer is no such page
  static <T> Page<T> get(
      DeviceCalls calls,
      String path,
      String parameter,
      Optional<String> from,
      int max,
      Class<? extends Page<T>> type)
      throws ReplicaFault {
    return calls.get(
        path + from.map(text -> "&" + parameter + "=" + PercentCoding.encode(text)).orElse(""),
        max,
        answer -> {
          Page<T> page = answer.json(type);
          if (from.isPresent() && page.next().equals(from)) {
            throw new IllegalArgumentException("the pages would go on where they are");
          }
          return page;
        });
  }

  /// Goes through all pages.
  static <T> void eachPage(Source<T> source, Step<List<T>> step) throws ReplicaFault {
    Optional<String> from = Optional.empty();
    do {
      Page<T> page = source.read(from);
      step.with(page.items());
      from = page.next();
    } while (from.isPresent());
  }

  /// Goes through the items of all pages.
  static <T> void each(Source<T> source, Step<T> step) throws ReplicaFault {
    eachPage(
        source,
        items -> {
          for (T item : items) {
            step.with(item);
          }
        });
  }
}
