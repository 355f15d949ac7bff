package org.martlet.proxyserver.admin;

import java.util.List;
import java.util.Optional;
import org.martlet.common.json.Json;

/// An operation of the admin API. Its route, its part of the OpenAPI file and of the reference, and
/// the commands' requests all follow from it.
///
/// @param <P> the variables of the path and the parameters of the query, see [Parameters]
/// @param <B> the request's body: a record, or a `String` for a document that is taken as it is
/// @param <R> the response's body
/// @param refusal the message for those who lack the right
/// @param isLenient see [#lenient]
public record Operation<P extends Record, B, R>(
    Head head,
    Class<P> parameters,
    Input<B> input,
    Output<R> output,
    String refusal,
    boolean isLenient) {
  static final String JSON = "application/json";

  /// @param id generated clients name their methods after it, so it never changes
  /// @param audit the action in the audit log, unless the handler names one; empty if the operation
  ///     changes nothing
  public record Head(
      String id,
      String method,
      PathTemplate path,
      Right right,
      Optional<String> audit,
      String summary) {}

  public record Input<B>(Class<B> type, String mediaType) {}

  /// @param statuses those of success, the usual one first
  public record Output<R>(Class<R> type, List<Integer> statuses) {}

  /// An operation that changes nothing, whatever its method.
  ///
  /// @param route such as `GET /users/{user}`
  public static Operation<None, None, None> read(
      String id, String route, Right right, String summary) {
    return of(id, route, right, Optional.empty(), summary);
  }

  /// An operation that the audit log records.
  public static Operation<None, None, None> change(
      String id, String route, Right right, String audit, String summary) {
    return of(id, route, right, Optional.of(audit), summary);
  }

  private static Operation<None, None, None> of(
      String id, String route, Right right, Optional<String> audit, String summary) {
    String[] words = route.split(" ", 2);
    return new Operation<>(
        new Head(id, words[0], PathTemplate.parse(words[1]), right, audit, summary),
        None.class,
        new Input<>(None.class, JSON),
        new Output<>(None.class, List.of(204)),
        "Only " + right.holders() + " may do this.",
        false);
  }

  public <T extends Record> Operation<T, B, R> with(Class<T> type) {
    return new Operation<>(head, type, input, output, refusal, isLenient);
  }

  public <T extends Record> Operation<P, T, R> takes(Class<T> type) {
    return new Operation<>(head, parameters, new Input<>(type, JSON), output, refusal, isLenient);
  }

  /// The body is a text in UTF-8, such as a policy.
  public Operation<P, String, R> takesDocument(String mediaType) {
    return new Operation<>(
        head, parameters, new Input<>(String.class, mediaType), output, refusal, isLenient);
  }

  /// @param statuses none for 200
  public <T> Operation<P, B, T> returns(Class<T> type, Integer... statuses) {
    List<Integer> all = statuses.length == 0 ? List.of(200) : List.of(statuses);
    return new Operation<>(head, parameters, input, new Output<>(type, all), refusal, isLenient);
  }

  public Operation<P, B, R> refusing(String message) {
    return new Operation<>(head, parameters, input, output, message, isLenient);
  }

  /// For routes that are older than error codes, whose clients rely on this: unknown parameters and
  /// a final slash are skipped, and errors are plain text unless JSON is asked for. None of it
  /// holds with SigV4.
  public Operation<P, B, R> lenient() {
    return new Operation<>(head, parameters, input, output, refusal, true);
  }

  public Route<P, B, R> to(Route.Handler<P, B, R> handler) {
    return new Route<>(this, handler);
  }

  /// For a handler that passes on a response whose JSON is already encoded.
  public Route<P, B, R> toEncoded(Route.Handler<P, B, byte[]> handler) {
    return new Route<>(this, handler);
  }

  public String method() {
    return head.method();
  }

  public PathTemplate path() {
    return head.path();
  }

  /// Path and query of a request, percent-encoded.
  ///
  /// @throws IllegalArgumentException if a variable of the path is empty
  public String target(P given) {
    return Parameters.target(path(), given);
  }

  /// The body of a request.
  public String content(B given) {
    return switch (given) {
      case None none -> "";
      case String document -> document;
      default -> Json.text(given);
    };
  }

  @Override
  public String toString() {
    return method() + " " + path();
  }
}
