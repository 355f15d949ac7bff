package org.martlet.launcher.store.world;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.auth.keys.KeyPair;
import org.martlet.remote.s3.S3Signer;

/// A site's operator, who uses all its APIs.
public final class Client {
  public final KeyPair key;

  /// The requests that have succeeded, but for reads, without their bodies.
  public final List<Call> acknowledged = Collections.synchronizedList(new ArrayList<>());

  private final World world;
  private final String token;
  private volatile boolean hasFailed;

  Client(World world, Machine at, String login, String password, KeyPair key) {
    this.world = world;
    this.key = key;
    Answer answer =
        open(
                at,
                Call.of(Call.Api.UNSIGNED, "GET", "/auth/v1.0")
                    .with("X-Auth-User", login)
                    .with("X-Auth-Key", password))
            .finish();
    this.token =
        answer.header("x-auth-token").orElseThrow(() -> new World.TimedOut("no token: " + answer));
  }

  public Answer send(Machine at, Call call) {
    return world.call(call, () -> open(at, call).finish());
  }

  public Exchange open(Machine at, Call call) {
    return new Exchange(
        at.proxy(),
        signed(at, call),
        answer -> {
          world.log.note(
              "  " + at.host + " " + call.method() + " " + call.target() + ": " + answer);
          if (answer.isFailure()) {
            hasFailed = true;
          }
          if (answer.isSuccess() && !call.method().equals("GET")) {
            acknowledged.add(call.body(new byte[0]));
          }
        });
  }

  public static String url(Machine at) {
    return "http://" + at.host + ":" + at.proxy().port();
  }

  private Call signed(Machine at, Call call) {
    return switch (call.api()) {
      case UNSIGNED -> call;
      case SWIFT, ADMIN -> call.with("X-Auth-Token", token);
      case S3 -> {
        Headers given = new Headers();
        call.headers().forEach(given::set);
        Map<String, String> all = new TreeMap<>();
        // So a wrong clock of the server does not keep the client out.
        new S3Signer(key.id(), key.secret(), at.clock())
            .sign(
                call.method(),
                URI.create(url(at) + call.target()),
                S3Signer.DEFAULT_REGION,
                given,
                Optional.empty())
            .remove("Host")
            .forEach(all::put);
        yield new Call(call.api(), call.method(), call.target(), all, call.body());
      }
    };
  }

  public boolean hasFailed() {
    return hasFailed;
  }
}
