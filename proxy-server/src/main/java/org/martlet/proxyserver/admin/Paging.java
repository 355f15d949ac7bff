package org.martlet.proxyserver.admin;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.common.json.OrEmpty;
import org.martlet.proxyserver.front.ApiException;

/// The parameters of a list. Its response has `next` unless it is the last page, and the client
/// sends that as `after`.
public record Paging(@OrEmpty String after, Optional<Integer> limit) {
  public static final Paging FIRST = new Paging("", Optional.empty());

  private static final int MAX = 1000;

  public record Slice<T>(List<T> items, Optional<String> next) {}

  /// The most entries that the page may have.
  public int size() {
    int size = limit.orElse(MAX);
    if (size < 1 || size > MAX) {
      throw ApiException.badRequest("limit must be a number from 1 to " + MAX + ".");
    }
    return size;
  }

  /// The page of a list that is in memory, in the order of its unique names.
  public <T> Slice<T> of(Collection<T> all, Function<T, String> name) {
    int size = size();
    List<T> rest =
        all.stream()
            .filter(one -> name.apply(one).compareTo(after) > 0)
            .sorted(Comparator.comparing(name))
            .toList();
    return rest.size() <= size
        ? new Slice<>(rest, Optional.empty())
        : new Slice<>(rest.subList(0, size), Optional.of(name.apply(rest.get(size - 1))));
  }

  /// The same for a list that is whole, and in its own order, unless the request asks for a page.
  public <T> Slice<T> ifAsked(List<T> all, Function<T, String> name) {
    return equals(FIRST) ? new Slice<>(all, Optional.empty()) : of(all, name);
  }
}
