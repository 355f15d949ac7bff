package org.martlet.control.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.martlet.common.config.ClusterValues;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.storageservice.seal.SealingKeys;

/// A machine's part in the cluster's settings, at the port of its object server. All requests are
/// signed; `docs/internals/protocol/layout.md` describes them.
///
/// - Threads: any; requests are handled on the executor's.
public final class SettingsPage {
  public static final String PATH = "/cluster.settings";

  /// The settings of the machine that has this page. Both methods block on files.
  public interface Host {
    SettingsReport report();

    /// @return why the machine could not run with them; empty if it could
    Optional<String> check(ClusterValues settings);
  }

  private final Host host;
  private final SealingKeys keys;
  private final BackendSignature signature;
  private final HttpHandler answering;

  /// @param files may block on the disk
  public SettingsPage(Host host, SealingKeys keys, BackendSignature signature, Executor files) {
    this.host = host;
    this.keys = keys;
    this.signature = signature;
    this.answering = BlockingHandlers.on(files, this::answer);
  }

  public HttpHandler before(HttpHandler behind) {
    return server -> {
      if (!server.request().target().equals(PATH)) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
      return answering.handle(server);
    };
  }

  private Response answer(ServerRequest server) {
    return switch (server.request().method()) {
      case "GET" -> Response.json(host.report());
      case "POST" -> check(server.request());
      default -> Response.text(405, "The method is not allowed here");
    };
  }

  /// Why a machine refuses settings; empty if it takes them.
  public record Verdict(Optional<String> refusal) {}

  private Response check(Request request) {
    try {
      byte[] blob =
          BlockingHandlers.await(Bodies.readAll(request.body(), 2 * ClusterValues.MAX_BYTES));
      return Response.json(
          new Verdict(host.check(SealedSettings.open(new String(blob, UTF_8), keys))));
    } catch (HttpFault fault) {
      return Refused.of(fault).response();
    } catch (IllegalArgumentException e) {
      return Response.json(new Verdict(Optional.of(String.valueOf(e.getMessage()))));
    }
  }
}
