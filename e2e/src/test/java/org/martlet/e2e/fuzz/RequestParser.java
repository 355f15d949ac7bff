package org.martlet.e2e.fuzz;

import java.util.List;
import java.util.function.Function;
import org.martlet.e2e.fuzz.ExtremeInputs.Input;

/// One way in which a client's text reaches a parser.
///
/// @param classes the simple names of the product's classes that read or parse the text, with
///     spaces between them
/// @param request makes the request that carries a text
/// @param example a text that shows by its `status` that such a request reaches the parser
record RequestParser(
    String name,
    String classes,
    Function<String, Shot> request,
    String example,
    int status,
    List<Input> inputs) {
  @Override
  public String toString() {
    return name;
  }
}
