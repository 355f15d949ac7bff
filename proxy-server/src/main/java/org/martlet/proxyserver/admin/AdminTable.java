package org.martlet.proxyserver.admin;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.common.json.Json;
import org.martlet.common.json.Shape;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.RequestContext;

/// All routes of the admin API, and one that describes them.
public final class AdminTable {
  private final List<Route<?, ?, ?>> routes;

  /// @param values those of the path's variables, percent-encoded
  record Match(Route<?, ?, ?> route, Map<String, String> values) {
    Operation<?, ?, ?> operation() {
      return route.operation();
    }
  }

  /// @throws IllegalArgumentException if two operations have one id or route
  public AdminTable(List<Route<?, ?, ?>> routes) {
    Supplier<byte[]> description = Suppliers.memoize(() -> Json.bytes(OpenApi.of(operations())));
    this.routes =
        Stream.concat(routes.stream(), Stream.of(OpenApi.GET.toEncoded(call -> description.get())))
            .sorted(Comparator.comparing(route -> route.operation().path().shape()))
            .toList();
    Set<String> taken = new HashSet<>();
    for (Operation<?, ?, ?> one : operations()) {
      Preconditions.checkArgument(
          taken.add(one.head().id()) && taken.add(one.method() + one.path().shape()),
          "the id or route of %s is taken",
          one);
      Preconditions.checkArgument(
          Shape.names(one.parameters()).containsAll(one.path().variables()),
          "the parameters of %s lack a variable of its path",
          one);
    }
  }

  /// In the order of their paths.
  public List<Operation<?, ?, ?>> operations() {
    return routes.stream().<Operation<?, ?, ?>>map(Route::operation).toList();
  }

  /// The routes of all methods for a path below the root, which may end with a slash.
  List<Match> at(String rawPath) {
    List<String> path =
        Splitter.on('/')
            .splitToList(rawPath.substring(JsonApi.ROOT.length()).replaceAll("^/|/\\z", ""));
    return routes.stream()
        .flatMap(
            route ->
                route
                    .operation()
                    .path()
                    .match(path)
                    .map(values -> new Match(route, values))
                    .stream())
        .toList();
  }

  Optional<Match> find(RequestContext request) {
    return at(request.rawPath()).stream()
        .filter(match -> match.operation().method().equals(request.method()))
        .findFirst();
  }
}
