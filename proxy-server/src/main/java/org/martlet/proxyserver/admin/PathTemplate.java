package org.martlet.proxyserver.admin;

import com.google.common.base.Splitter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.martlet.proxyserver.front.JsonApi;

/// A path below `/api/v1`, in which a segment such as `{user}` stands for a parameter.
public record PathTemplate(List<String> segments) {
  static PathTemplate parse(String text) {
    return new PathTemplate(Splitter.on('/').omitEmptyStrings().splitToList(text));
  }

  /// The first segment, which names the subject.
  public String part() {
    return segments.getFirst();
  }

  public List<String> variables() {
    return segments.stream().filter(PathTemplate::isVariable).map(PathTemplate::name).toList();
  }

  /// Equal for templates that match the same paths. Of two that match one path, the one with the
  /// earlier fixed segment sorts first.
  String shape() {
    return fill(name -> "~");
  }

  /// The variables' values, still percent-encoded; empty if the path is another one.
  Optional<Map<String, String>> match(List<String> path) {
    if (path.size() != segments.size()) {
      return Optional.empty();
    }
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < path.size(); i++) {
      String segment = segments.get(i);
      if (isVariable(segment) && !path.get(i).isEmpty()) {
        values.put(name(segment), path.get(i));
      } else if (!segment.equals(path.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(values);
  }

  /// The whole path.
  public String fill(UnaryOperator<String> valueOfVariable) {
    return segments.stream()
        .map(one -> isVariable(one) ? valueOfVariable.apply(name(one)) : one)
        .collect(Collectors.joining("/", JsonApi.ROOT + "/", ""));
  }

  private static boolean isVariable(String segment) {
    return segment.startsWith("{");
  }

  private static String name(String variable) {
    return variable.substring(1, variable.length() - 1);
  }

  @Override
  public String toString() {
    return fill(name -> "{" + name + "}");
  }
}
