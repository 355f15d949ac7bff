package org.martlet.e2e.chaos;

import java.time.Instant;
import tools.jackson.databind.json.JsonMapper;

/// A request that was not served: it got a status from 500 on, or no whole response.
///
/// @param began in milliseconds of the host's clock, like `ended`
/// @param proxy the number of its machine
/// @param status of HTTP, or [Answer#LOST]
/// @param needsSpace whether it is neither a read nor a deletion
/// @param transaction empty without a response
record Failure(
    long began,
    long ended,
    int proxy,
    String request,
    int status,
    boolean needsSpace,
    Rivalry rivalry,
    String transaction,
    String response) {

  /// Whether it is a write that has overlapped another write of its name.
  enum Rivalry {
    NONE,
    PLAIN,
    /// One of them was conditional.
    CONDITIONAL
  }

  static Failure parse(String json) {
    return JsonMapper.shared().readValue(json, Failure.class);
  }

  /// In one line.
  String json() {
    return JsonMapper.shared().writeValueAsString(this);
  }

  @Override
  public String toString() {
    return "%s through machine%d at %s got %s after %d ms%s: %s %s"
        .formatted(
            request,
            proxy,
            Instant.ofEpochMilli(began),
            status == Answer.LOST ? "no whole response" : status,
            ended - began,
            rivalry == Rivalry.NONE ? "" : ", beside a rival",
            transaction,
            response);
  }
}
