package org.martlet.storageservice.policy;

import com.google.common.primitives.ImmutableIntArray;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A resource or a condition's value, perhaps with policy variables: `home/${aws:username}/*`.
/// What a variable stands for is never a wildcard.
final class Template {
  private static final int MAX_VARIABLES = 10;
  private static final Set<String> ESCAPED = Set.of("*", "?", "$");
  private static final Pattern VARIABLE = Pattern.compile("([^,'\\s]++)\\s*+(?:,\\s*+'([^']*+)')?");

  private sealed interface Part {}

  /// @param symbols the text as a part of a [Glob]
  private record Fixed(String text, ImmutableIntArray symbols) implements Part {}

  private record Variable(ConditionKey key, Optional<String> otherwise) implements Part {
    Optional<String> in(PolicyRequest request) {
      List<String> values = request.valuesOf(key);
      return values.isEmpty() || values.getFirst().isEmpty()
          ? otherwise
          : Optional.of(values.getFirst());
    }
  }

  private final String written;
  private final List<Part> parts = new ArrayList<>();
  private final List<ConditionKey> variables = new ArrayList<>();
  private final Glob widest;

  /// @throws IllegalArgumentException with a text for the policy's author
  Template(String written) {
    this.written = written;
    int from = 0;
    for (int open = written.indexOf("${"); open >= 0; open = written.indexOf("${", from)) {
      int close = written.indexOf('}', open);
      if (close < 0) {
        throw new IllegalArgumentException("A variable in \"" + written + "\" lacks its }.");
      }
      parts.add(wild(written.substring(from, open)));
      parts.add(part(written.substring(open + 2, close).strip()));
      from = close + 1;
    }
    parts.add(wild(written.substring(from)));
    ImmutableIntArray.Builder symbols = ImmutableIntArray.builder();
    for (Part part : parts) {
      switch (part) {
        case Fixed fixed -> symbols.addAll(fixed.symbols());
        case Variable variable -> {
          variables.add(variable.key());
          symbols.addAll(Glob.wild("*"));
        }
      }
    }
    if (variables.size() > MAX_VARIABLES) {
      throw new IllegalArgumentException("A text has at most " + MAX_VARIABLES + " variables.");
    }
    this.widest = new Glob(symbols.build().toArray());
  }

  private static Fixed wild(String text) {
    return new Fixed(text, ImmutableIntArray.copyOf(Glob.wild(text)));
  }

  private static Part part(String inner) {
    if (ESCAPED.contains(inner)) {
      return new Fixed(inner, ImmutableIntArray.copyOf(inner.chars()));
    }
    Matcher variable = VARIABLE.matcher(inner);
    Optional<ConditionKey> key =
        variable.matches() ? ConditionKey.of(variable.group(1)) : Optional.empty();
    if (key.isEmpty() || !key.get().canBeVariable()) {
      throw new IllegalArgumentException(
          "${"
              + inner
              + "} is no variable that is known here: expected is one such as ${aws:username} or ${jwt:team, 'default'}.");
    }
    return new Variable(key.get(), Optional.ofNullable(variable.group(2)));
  }

  String written() {
    return written;
  }

  List<ConditionKey> variables() {
    return variables;
  }

  /// The pattern with a star for each variable.
  Glob widest() {
    return widest;
  }

  /// The pattern for a request; empty if a variable has no value.
  Optional<Glob> pattern(PolicyRequest request) {
    if (variables.isEmpty()) {
      return Optional.of(widest);
    }
    ImmutableIntArray.Builder symbols = ImmutableIntArray.builder(written.length());
    boolean isWhole =
        fill(
            request,
            fixed -> symbols.addAll(fixed.symbols()),
            value -> value.chars().forEach(symbols::add));
    return isWhole ? Optional.of(new Glob(symbols.build().toArray())) : Optional.empty();
  }

  /// The text for a request; empty if a variable has no value.
  Optional<String> text(PolicyRequest request) {
    StringBuilder text = new StringBuilder();
    return fill(request, fixed -> text.append(fixed.text()), text::append)
        ? Optional.of(text.toString())
        : Optional.empty();
  }

  private boolean fill(PolicyRequest request, Consumer<Fixed> texts, Consumer<String> values) {
    for (Part part : parts) {
      switch (part) {
        case Fixed fixed -> texts.accept(fixed);
        case Variable variable -> {
          Optional<String> value = variable.in(request);
          if (value.isEmpty()) {
            return false;
          }
          values.accept(value.get());
        }
      }
    }
    return true;
  }

  /// The patterns of those templates whose variables have values.
  static List<Glob> patterns(List<Template> templates, PolicyRequest request) {
    List<Glob> patterns = new ArrayList<>(templates.size());
    templates.forEach(template -> template.pattern(request).ifPresent(patterns::add));
    return patterns;
  }
}
