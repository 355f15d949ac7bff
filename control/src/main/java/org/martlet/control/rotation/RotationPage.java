package org.martlet.control.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.json.Json;
import org.martlet.common.model.Sha256;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.runtime.Failures;
import org.martlet.control.cluster.ClusterConfig;
import org.martlet.control.operator.UserMistake;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.core.JacksonException;

/// Takes the steps of a [Rotation], at the port of a machine's object server. A request is signed,
/// and its query has the digest of its body, which is sealed with the cluster's secret.
///
/// - Threads: any; steps are taken on the executor's, one at a time.
public final class RotationPage {
  public static final String PATH = "/cluster.secrets";
  private static final String CONTEXT = "rotation";
  private static final int MAX_BYTES = 64 << 10;

  /// Makes the running servers use the files of the home.
  public interface Reload {
    /// @throws UserMistake if they cannot
    void run() throws IOException;
  }

  private final HomeSecrets secrets;
  private final Reload reload;
  private final BackendSignature signature;
  private final HttpHandler stepping;

  /// @param files may block on the disk
  public RotationPage(
      HomeSecrets secrets, Reload reload, BackendSignature signature, Executor files) {
    this.secrets = secrets;
    this.reload = reload;
    this.signature = signature;
    this.stepping = BlockingHandlers.on(files, this::answer);
  }

  public HttpHandler before(HttpHandler behind) {
    return server -> {
      Request request = server.request();
      if (!request.method().equals("POST") || !request.rawPath().equals(PATH)) {
        return behind.handle(server);
      }
      try {
        signature.check(server);
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
      return stepping.handle(server);
    };
  }

  static byte[] body(RotationStep step, ClusterConfig.Common own) {
    return keys(own).seal(Json.bytes(step), CONTEXT, new SecureRandom());
  }

  static String target(byte[] body) {
    return PATH + "?sha256=" + HexFormat.of().formatHex(Sha256.digest().digest(body));
  }

  private static SealingKeys keys(ClusterConfig.Common own) {
    return new SealingKeys(
        Stream.concat(Stream.of(own.secret()), own.otherSecret().stream())
            .map(secret -> secret.reveal().getBytes(UTF_8))
            .toList());
  }

  private Response answer(ServerRequest server) {
    try {
      byte[] body = BlockingHandlers.await(Bodies.readAll(server.request().body(), MAX_BYTES));
      Optional<byte[]> opened = keys(secrets.secrets()).open(body, CONTEXT);
      if (opened.isEmpty() || !server.request().target().equals(target(body))) {
        return Response.text(403, "the step is not sealed with this machine's secret");
      }
      return Response.json(take(Json.read(opened.get(), RotationStep.class)));
    } catch (HttpFault fault) {
      return Refused.of(fault).response();
    } catch (JacksonException e) {
      return Response.text(422, "the step cannot be read");
    } catch (UserMistake e) {
      return Response.text(409, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return Response.text(500, Failures.inWords(e));
    }
  }

  private RotationStep.State take(RotationStep step) throws IOException {
    synchronized (secrets) {
      if (step.act() != RotationStep.Act.TELL) {
        secrets.take(step);
      }
      // Also before a rotation: it begins with what the files say, which may not be in force yet.
      reload.run();
      return secrets.state();
    }
  }
}
