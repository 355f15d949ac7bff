package org.martlet.e2e.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.martlet.common.runtime.Waiting;

/// A client that draws lots for the proxy and the API of each request.
///
/// Threads: one at a time.
final class Caller {
  /// The proxy passes longer bodies on as they arrive.
  static final int STREAMED = 65_536;

  private static final Duration PATIENCE = Duration.ofSeconds(120);

  /// No shorter body is erasure-coded.
  private static final int CODED = 262_144;

  private final Recording recording;
  private final Random random;
  private final boolean stubborn;

  /// @param stubborn whether it also uses the proxies that the [Balancer] avoids
  Caller(Recording recording, Random random, boolean stubborn) {
    this.stubborn = stubborn;
    this.recording = recording;
    this.random = random;
  }

  Call any(String kind) {
    Call.Api api = random.nextBoolean() ? Call.Api.S3 : Call.Api.SWIFT;
    return new Call(recording, kind, recording.number(), oneOf(gateways()), api);
  }

  Call s3(String kind) {
    return any(kind).via(Call.Api.S3);
  }

  Call swift(String kind) {
    return any(kind).via(Call.Api.SWIFT);
  }

  List<Gateway> gateways() {
    return stubborn ? recording.gateways() : recording.balancer().healthy();
  }

  /// The same one only if no other is healthy.
  Gateway otherThan(Gateway gateway) {
    List<Gateway> others = gateways().stream().filter(other -> other != gateway).toList();
    return others.isEmpty() ? gateway : oneOf(others);
  }

  /// From 0 to one less than the sides.
  int dice(int sides) {
    return random.nextInt(sides);
  }

  <T> T oneOf(List<T> choice) {
    return choice.get(dice(choice.size()));
  }

  /// One that no other request has.
  byte[] body() {
    int size =
        switch (dice(10)) {
          case 0 -> STREAMED + 1 + dice(190_000);
          case 1, 2 -> CODED + dice(500_000);
          default -> 16 + dice(2_000);
        };
    byte[] body = new byte[size];
    random.nextBytes(body);
    return body;
  }

  /// For what a round needs before it begins: tries until it has succeeded.
  static void prepare(String what, BooleanSupplier attempt) {
    Waiting.await(what, PATIENCE, attempt::getAsBoolean);
  }

  void makeBucket(String bucket, String... headers) {
    prepare(bucket, () -> swift("prepare").send("PUT", "/" + bucket, headers).isSuccess());
  }
}
