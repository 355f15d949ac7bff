package org.martlet.common.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.concurrent.EventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.UrlForm;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.BodyDecoder;
import org.martlet.common.http.wire.BodyWriter;
import org.martlet.common.http.wire.ConnectionOptions;
import org.martlet.common.http.wire.Framing;
import org.martlet.common.http.wire.HeadBuilder;
import org.martlet.common.http.wire.IncomingBody;
import org.martlet.common.http.wire.ReasonPhrase;
import org.martlet.common.http.wire.RequestLine;
import org.martlet.common.runtime.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One request and its answer on a server's connection.
///
/// - Ends once, with one of [ServerConnection]'s `exchange…` or with [#closed].
/// - Threads: the connection's event loop, except for the methods of [ServerRequest].
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
final class ServerExchange implements ServerRequest, IncomingBody.Source, BodyWriter.Owner {
  private static final Logger LOG = LoggerFactory.getLogger(ServerExchange.class);

  private static final Headers NO_FIELDS = new Headers();

  private final ServerConnection connection;
  private final Request request;
  private final int minor;
  private final boolean expectsContinue;
  private final @Nullable IncomingBody incoming;
  private final BodyDecoder decoder;
  private final long headBytes;
  private final RequestTrace trace;
  private volatile int pauses = 1;
  private boolean keepAlive;
  private boolean continued;
  private boolean answered;

  /// The header fields of the answer.
  private Headers answer = NO_FIELDS;

  private boolean closed;
  private boolean endsWithConnection;
  private boolean unreadable;
  private @Nullable BodyWriter writer;

  /// @param headBytes the memory that the head uses
  ServerExchange(
      ServerConnection connection,
      RequestLine line,
      Headers headers,
      Framing framing,
      long headBytes)
      throws BadMessage {
    this.connection = connection;
    this.headBytes = headBytes;
    this.minor = line.minor();
    this.expectsContinue = expectsContinue(headers, minor);
    this.keepAlive = ConnectionOptions.keepsAlive(headers, minor) && !framing.ambiguous();
    this.decoder = new BodyDecoder(framing.length(), connection.config().limits());
    this.incoming =
        decoder.isDone()
            ? null
            : new IncomingBody(this, connection.input(), decoder, connection.config().chunkSize());
    Body body = incoming == null ? Body.empty() : incoming;
    this.request = new Request(line.method(), line.target(), headers, body);
    this.trace = connection.trace(request);
  }

  /// Passes the request to the handler.
  void start(HttpHandler handler) {
    if (incoming == null) {
      // An empty body needs no consent. But without it, botocore takes the next upload on this
      // connection for answered, and waits until its time limit.
      writeContinue(new Headers());
    } else if (!expectsContinue) {
      incoming.start();
    }
    CompletableFuture<Response> answer;
    try {
      answer = handler.handle(this);
    } catch (RuntimeException | OutOfMemoryError e) {
      answer = CompletableFuture.failedFuture(e);
    }
    if (answer.isDone()) {
      answer(answer);
      return;
    }
    CompletableFuture<Response> later = answer;
    answer.whenComplete((response, fault) -> onLoop(() -> answer(later), response));
  }

  /// Input for this exchange has arrived.
  void inputCame() {
    if (incoming != null && !isReceived()) {
      incoming.feed();
      if (!incoming.isWaiting()) {
        connection.inputDeadline().clear();
      }
      if (!holdsTrailers()) {
        incoming.fail(new HttpFault(HttpFault.Kind.EXHAUSTED, "trailers take too much memory now"));
      }
    }
  }

  private boolean holdsTrailers() {
    long trailers = decoder.heldBytes();
    return trailers == 0 || connection.holds(headBytes + trailers);
  }

  boolean wantsRead() {
    if (isReceived()) {
      // There is no input to wait for, but a read shows when the client disconnects.
      return connection.input().readable() == 0;
    }
    return incoming != null && incoming.wantsRead();
  }

  void inputTimedOut() {
    if (incoming != null) {
      incoming.fail(new HttpFault(HttpFault.Kind.TIMEOUT, "the client sends its body too slowly"));
    }
  }

  /// There is no memory for the client's data.
  void starved(HttpFault fault) {
    if (incoming != null) {
      incoming.fail(fault);
    }
  }

  /// The client closed its side. It may do so and still wait for the answer.
  void inputEnded() {
    if (incoming != null && !isReceived()) {
      incoming.feed();
    }
  }

  void writabilityChanged() {
    if (writer != null) {
      writer.run();
    }
  }

  /// The connection was closed.
  void closed(HttpFault cause) {
    closed = true;
    if (wasCutOff()) {
      trace.cutOff(decoder.received(), sentBytes());
    } else {
      trace.gone(decoder.received(), sentBytes());
    }
    if (writer != null) {
      writer.stop();
      writer = null;
    }
    if (incoming != null) {
      incoming.cut(cause);
      if (answered) {
        incoming.close();
      }
    }
  }

  /// Whether the handler has finished its answer.
  boolean isAnswered() {
    return answered;
  }

  @Override
  public boolean wasCutOff() {
    return connection.wasCutOff();
  }

  @Override
  public Request request() {
    return request;
  }

  @Override
  public InetSocketAddress remoteAddress() {
    return connection.remoteAddress();
  }

  @Override
  public boolean takesPipes() {
    return !isSecure() && connection.channel() instanceof UnixChannel;
  }

  @Override
  public boolean isSecure() {
    return connection.isSecure();
  }

  @Override
  public String tlsVersion() {
    return connection.tlsVersion();
  }

  @Override
  public boolean expectsContinue() {
    return expectsContinue && incoming != null;
  }

  @Override
  public void sendContinue(Headers headers) {
    onLoop(() -> writeContinue(headers), null);
  }

  @Override
  public EventExecutor loop() {
    return connection.executor();
  }

  @Override
  public void bodyWanted() {
    if (isWithheld()) {
      if (answered && incoming != null) {
        incoming.cut(new HttpFault(HttpFault.Kind.ABORTED, "answered before the body was read"));
        return;
      }
      writeContinue(new Headers());
    }
    connection
        .inputDeadline()
        .in(Duration.ofNanos(connection.config().timeouts().body().toNanos() * pauses));
    connection.readIfWanted();
  }

  @Override
  public void bodyReceived() {
    connection.inputDeadline().clear();
    connection.readIfWanted();
  }

  @Override
  public void bodyAbandoned() {
    connection.inputDeadline().clear();
  }

  @Override
  public void bodyFailed(HttpFault fault) {
    keepAlive = false;
    unreadable = true;
    connection.inputDeadline().clear();
  }

  @Override
  public void allowPauses(int times) {
    pauses = times;
  }

  @Override
  public void concerns(int policyIndex) {
    trace.concerns(policyIndex);
  }

  @Override
  public void addresses(UrlForm.Resource resource) {
    trace.addresses(resource);
  }

  private long sentBytes() {
    return writer == null ? 0 : writer.sentBytes();
  }

  @Override
  public void bodySent() {
    trace.finished(decoder.received(), sentBytes());
    writer = null;
    connection.flushSoon();
    if (incoming != null) {
      incoming.cut(new HttpFault(HttpFault.Kind.ABORTED, "the request was answered"));
      incoming.close();
    }
    if (isReceived() || unreadable || endsWithConnection || !isDiscardable()) {
      connection.exchangeDone(keepAlive, isReceived());
    } else {
      connection.exchangeDoneEarly(keepAlive, decoder);
    }
  }

  @Override
  public void bodyFailed(Throwable cause) {
    logBrokenAnswer(request, answer, cause);
    BodyWriter broken = writer;
    writer = null;
    if (incoming != null) {
      incoming.cut(new HttpFault(HttpFault.Kind.ABORTED, "the answer broke off"));
      incoming.close();
    }
    boolean unbegun = broken != null && broken.isUnbegun() && !request.method().equals("HEAD");
    long sent = broken == null ? 0 : broken.sentBytes();
    trace.broken(unbegun, decoder.received(), sent);
    connection.exchangeBroken(unbegun, minor == 0);
  }

  /// Logs that the body of an answer could not be read to its end.
  ///
  /// @param answer its header fields
  static void logBrokenAnswer(Request request, Headers answer, Throwable cause) {
    if (cause instanceof HttpFault fault && fault.kind() != HttpFault.Kind.ABORTED) {
      // The source of the body has ended, such as a segment that was deleted.
      LOG.warn(
          "the answer to {} {} broke off (txn: {}): {}",
          request.method(),
          LoggedTarget.of(request.rawPath()),
          HandledAnswer.transaction(request, answer),
          Failures.withCauses(fault));
    } else {
      LOG.error(
          "the answer to {} {} broke off (txn: {})",
          request.method(),
          LoggedTarget.of(request.rawPath()),
          HandledAnswer.transaction(request, answer),
          cause);
    }
  }

  @Override
  public void bodyStalled(boolean stalled) {
    connection.outputStalled(stalled);
  }

  @Override
  public void writeFailed(Throwable cause) {
    connection.abort(cause);
  }

  private boolean isReceived() {
    return decoder.isDone();
  }

  private boolean isWithheld() {
    return expectsContinue && !continued;
  }

  private void writeContinue(Headers headers) {
    if (!isWithheld() || answered || closed) {
      return;
    }
    continued = true;
    HeadBuilder head = connection.heads();
    head.text("HTTP/1.1 100 Continue\r\n").fields(headers).text("\r\n");
    connection.ctx().write(head.build(connection.ctx().alloc(), 0));
    connection.flushSoon();
  }

  private void answer(CompletableFuture<Response> handled) {
    answered = true;
    Response response =
        HandledAnswer.of(handled, request, incoming == null ? null : incoming.fault(), closed);
    if (closed) {
      response.body().close();
      if (incoming != null) {
        incoming.close();
      }
      connection.abandonedAnswer();
      return;
    }
    write(response);
  }

  private void write(Response response) {
    keepAlive = keepAlive && !connection.isLeaving() && (isReceived() || isDiscardable());
    boolean withoutBody = Framing.hasNoBody(response.status(), request.method());
    long length = response.body().length();
    long framing = withoutBody ? 0 : length;
    if (framing < 0) {
      framing = minor == 0 ? Framing.UNTIL_CLOSE : Framing.CHUNKED;
      keepAlive = keepAlive && minor > 0;
    }
    endsWithConnection = framing == Framing.UNTIL_CLOSE;
    HeadBuilder head = connection.heads();
    head.text("HTTP/1.1 ").number(response.status()).text(" ");
    head.text(ReasonPhrase.of(response.status())).text("\r\n").fields(response.headers(), true);
    if (withoutBody) {
      keptLength(head, response);
    } else if (framing >= 0) {
      head.text("Content-Length: ").number(framing).text("\r\n");
    } else if (framing == Framing.CHUNKED) {
      head.text("Transfer-Encoding: chunked\r\n");
    }
    if (!response.headers().contains("Date")) {
      head.field("Date", connection.date());
    }
    if (!keepAlive) {
      head.text("Connection: close\r\n");
    } else if (minor == 0) {
      head.text("Connection: keep-alive\r\n");
    }
    head.fields(response.headers(), false).text("\r\n");
    int room = framing > 0 && framing <= BodyWriter.SMALL ? (int) framing : 0;
    ByteBuf buffer = head.build(connection.ctx().alloc(), room);
    BodyWriter body = new BodyWriter(connection.ctx(), buffer, response.body(), framing, this);
    writer = body;
    answer = response.headers();
    trace.answered(response.status());
    body.run();
  }

  /// The length that a body would have had, which only the handler knows.
  private void keptLength(HeadBuilder head, Response response) {
    String declared = response.headers().get("Content-Length");
    if (declared != null) {
      head.field("Content-Length", declared);
    } else if (HandledAnswer.impliesLength(response, request)) {
      head.text("Content-Length: ").number(response.body().length()).text("\r\n");
    }
  }

  /// Whether the rest of the request can be read and discarded.
  private boolean isDiscardable() {
    return !isWithheld() && decoder.remaining() <= connection.mostDiscarded();
  }

  private void onLoop(Runnable task, @Nullable Response unsent) {
    if (loop().inEventLoop()) {
      task.run();
      return;
    }
    try {
      loop().execute(() -> orAbort(task));
    } catch (RejectedExecutionException e) {
      if (unsent != null) {
        unsent.body().close();
      }
    }
  }

  /// The loop would swallow an exception of the task, and the client would wait for ever.
  private void orAbort(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      String target = LoggedTarget.of(request.rawPath());
      LOG.error("{} {} cannot be answered", request.method(), target, e);
      connection.abort(e);
    }
  }

  private static boolean expectsContinue(Headers headers, int minor) throws BadMessage {
    String expect = headers.getOr("Expect", "");
    if (expect.isEmpty() || minor == 0) {
      return false;
    }
    if (!expect.equalsIgnoreCase("100-continue")) {
      throw new BadMessage(417, "The only expectation understood here is 100-continue.");
    }
    return true;
  }
}
