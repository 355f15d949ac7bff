package org.martlet.common.http.server;

import io.netty.channel.ChannelHandlerContext;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Chunk;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.link.Frame;
import org.martlet.common.http.link.FrameCodec;
import org.martlet.common.http.link.LinkEnd;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.Deadline;
import org.martlet.common.http.wire.HeadBudget;
import org.martlet.common.runtime.FatalErrors;

/// The server's end of a link. Its requests come in through the [LocalDoor], so they are counted,
/// logged and waited for like all others.
///
/// - Bounds: [#MAX_HELD] bytes of unanswered requests, from the first half of the [HeadBudget];
///   further ones are sent back to HTTP. Nothing is read while the client takes no answers.
/// - Threads: its event loop; handlers answer on any.
@SuppressWarnings("FutureReturnValueIgnored") // failures are answered for
final class ServerLink extends LinkEnd implements ServerState.Guest {
  private static final int MAX_HELD = 8 << 20;

  /// What a running request takes beside its frame.
  private static final int REQUEST_BYTES = 2048;

  /// How long a link outlives the secret that admitted it.
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private final ServerState server;
  private final LocalDoor door;
  private final PeerKey key;
  private final String host;
  private final InetSocketAddress client;
  private final HeadBudget.Share memory;
  private final String challenge;
  private @Nullable Deadline quiet;
  private byte @Nullable [] proof;
  private long checkedAt;
  private long held;
  private boolean hasPlace;
  private boolean isGone;

  /// @param host as the client has named this server
  ServerLink(ServerState server, PeerKey key, String host, InetSocketAddress client) {
    this.server = server;
    this.door = new LocalDoor(server, server::isDraining);
    this.key = key;
    this.host = host;
    this.client = client;
    this.memory = server.heads().share();
    byte[] random = new byte[16];
    new SecureRandom().nextBytes(random);
    this.challenge = HexFormat.of().formatHex(random);
  }

  String challenge() {
    return challenge;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    quiet = new Deadline(executor(), this::close);
    quiet.in(server.config().timeouts().head());
    hasPlace = server.admit(this);
    if (!hasPlace) {
      close();
    }
    super.channelActive(ctx);
  }

  @Override
  protected boolean isAdmitted() {
    return proof != null;
  }

  @Override
  protected boolean wantsRead() {
    return channel().isWritable();
  }

  @Override
  protected void received(Frame frame, int bytes) throws BadMessage {
    if (proof == null && frame instanceof Frame.Proof given) {
      admit(given.body());
    } else if (proof != null && frame instanceof Frame.Ask ask) {
      if (now() - checkedAt < RECHECK_NANOS || isProven(proof)) {
        begin(ask, bytes + REQUEST_BYTES);
      }
    } else {
      throw new BadMessage("a frame that is out of place");
    }
    if (quiet != null) {
      quiet.in(server.config().timeouts().idle());
    }
  }

  private void admit(Chunk given) {
    byte[] bytes = new byte[given.size()];
    given.bytes().get(bytes);
    if (isProven(bytes)) {
      proof = bytes;
      send(new Frame.Admitted());
    }
  }

  /// Closes the link if not. The client's requests then get the reason, as HTTP.
  private boolean isProven(byte[] given) {
    checkedAt = now();
    boolean isGood = key.accepts(host, challenge, given);
    if (!isGood) {
      close();
    }
    return isGood;
  }

  /// A request from a machine with a wrong clock goes back to HTTP, which refuses it.
  private void begin(Frame.Ask ask, int bytes) {
    Request request =
        new Request(
            ask.method(), ask.target(), ask.headers().set("Host", host), Body.of(ask.body()));
    Optional<LocalVisit> visit =
        key.isTimely(ask.headers())
                && held + bytes <= MAX_HELD
                && server.heads().isAmple()
                && memory.hold(held + bytes)
            ? door.enter(request, client, this::closeNow)
            : Optional.empty();
    held += bytes;
    if (visit.isEmpty()) {
      end(new Frame.UseHttp(ask.id()), bytes);
      return;
    }
    Asked asked = new Asked(ask.id(), bytes, request, client, tls() != null, visit.get());
    CompletableFuture<Response> handled = visit.get().handle(asked);
    handled.whenComplete((response, failure) -> answer(asked, handled));
  }

  /// On any thread.
  private void answer(Asked asked, CompletableFuture<Response> handled) {
    try {
      Response response = asked.visit().answer(handled, null, !channel().isActive());
      long length = response.body().length();
      if (length < 0 || length > Frame.MAX_BODY || !FrameCodec.fits(response.headers())) {
        response.body().close();
        deliver(asked, new Frame.UseHttp(asked.id()));
        return;
      }
      Bodies.readAll(response.body(), Frame.MAX_BODY)
          .whenComplete(
              (body, failure) ->
                  deliver(
                      asked,
                      body == null || body.length != length
                          ? new Frame.UseHttp(asked.id())
                          : new Frame.Answer(
                              asked.id(), response.status(), response.headers(), Chunk.of(body))));
    } catch (RuntimeException | Error e) {
      // Who completes the future would swallow it, and the client would wait.
      deliver(asked, new Frame.UseHttp(asked.id()));
      FatalErrors.passOn(e);
    }
  }

  /// On any thread.
  private void deliver(Asked asked, Frame answer) {
    Runnable sending =
        () -> {
          boolean isHeard = !isGone;
          end(answer, asked.bytes());
          if (answer instanceof Frame.UseHttp) {
            asked.visit().leave();
          } else {
            asked.visit().end(isHeard, asked.declaredLength(), answer.body().size());
          }
        };
    if (!onLoop(sending)) {
      asked.visit().end(false, asked.declaredLength(), 0);
    }
  }

  private void end(Frame answer, int bytes) {
    held -= bytes;
    memory.hold(held);
    if (!isGone) {
      if (server.isLeaving()) {
        send(new Frame.Leaving());
      }
      send(answer);
      if (held == 0 && server.isDraining()) {
        close();
      }
    }
  }

  @Override
  protected void closed(Throwable cause) {
    isGone = true;
    input().release();
    if (quiet != null) {
      quiet.cancel();
    }
    if (hasPlace) {
      server.left(this);
    }
  }

  @Override
  public void drain() {
    onLoop(
        () -> {
          if (held == 0) {
            close();
          }
        });
  }

  @Override
  public void closeNow() {
    channel().close();
  }

  /// @param bytes that it holds of the link's memory
  private record Asked(
      int id,
      int bytes,
      Request request,
      InetSocketAddress remoteAddress,
      boolean isSecure,
      LocalVisit visit)
      implements ServerRequest {
    @Override
    public boolean isAdmitted() {
      return true;
    }

    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}

    @Override
    public void concerns(int policyIndex) {
      visit.concerns(policyIndex);
    }
  }
}
