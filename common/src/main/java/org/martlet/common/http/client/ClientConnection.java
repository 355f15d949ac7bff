package org.martlet.common.http.client;

import io.netty.buffer.ByteBuf;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.BodyDecoder;
import org.martlet.common.http.wire.BodyWriter;
import org.martlet.common.http.wire.Connection;
import org.martlet.common.http.wire.Deadline;
import org.martlet.common.http.wire.Framing;
import org.martlet.common.http.wire.HeadBuilder;
import org.martlet.common.http.wire.HeadParser;
import org.martlet.common.http.wire.IncomingBody;
import org.martlet.common.http.wire.StatusLine;
import org.martlet.common.runtime.DirectMemory;
import org.martlet.common.runtime.FatalErrors;

/// A connection to a server, for one call after the other.
///
/// - Invariant: it returns to its pool only if the whole request was sent, the whole answer was
///   received, nothing came after it, and neither side wants to close.
/// - Threads: its event loop.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
final class ClientConnection extends Connection implements IncomingBody.Source, BodyWriter.Owner {
  private static final int MAX_INTERIM = 16;

  /// "Misdirected Request": the connection leads to the wrong server.
  private static final int MISDIRECTED = 421;

  private static final Duration SILENT_CONSENT = Duration.ofSeconds(1);

  private final EndpointPool pool;
  private final HeadParser parser;
  private @Nullable Deadline input;
  private @Nullable Deadline output;
  private @Nullable ClientCall call;
  private @Nullable BodyWriter writer;
  private @Nullable IncomingBody incoming;
  private boolean reused;
  private boolean begun;
  private boolean consented;
  private boolean requestSent;
  private boolean responseReceived;
  private boolean keepAlive;
  private boolean processing;
  private int interim;

  ClientConnection(EndpointPool pool) {
    this.pool = pool;
    this.parser = new HeadParser(pool.client().config().limits());
  }

  /// The channel is connected.
  void opened() {
    input = new Deadline(executor(), this::inputTooLate);
    output = new Deadline(executor(), this::outputTooLate);
  }

  /// Sends a call.
  ///
  /// @param again the connection has served a call before, so the server may have closed it
  void start(ClientCall next, boolean again) {
    next.attach(this);
    try {
      begin(next, again);
    } catch (RuntimeException | Error e) {
      // Netty or an executor calls this, and would swallow the exception. Then the call would never
      // end.
      call = next;
      endCall(unsent(e));
      FatalErrors.passOn(e);
    }
  }

  private static HttpFault unsent(Throwable cause) {
    return DirectMemory.isUsedUp(cause)
        ? new HttpFault(HttpFault.Kind.EXHAUSTED, "there is no memory to send a request", cause)
        : new HttpFault(HttpFault.Kind.ABORTED, "a request could not be sent: " + cause, cause);
  }

  private void begin(ClientCall next, boolean again) {
    if (next.isOver()) {
      release();
      return;
    }
    if (!channel().isActive() || input().readable() > 0) {
      ctx().close();
      retryOrFail(next, again, closedFault(null));
      return;
    }
    call = next;
    incoming = null;
    reused = again;
    begun = false;
    consented = false;
    requestSent = false;
    responseReceived = false;
    keepAlive = true;
    interim = 0;
    inputDeadline().clear();
    ByteBuf head = head(next);
    if (next.awaitsConsent()) {
      ctx().write(head);
      flushSoon();
      inputDeadline().in(pool.client().isToOutside() ? SILENT_CONSENT : next.timeouts().response());
    } else {
      write(next, head);
    }
    readIfWanted();
  }

  /// Starts the body after consent.
  void proceed(ClientCall of) {
    if (call == of && consented && writer == null && !requestSent) {
      write(of, null);
    }
  }

  void abortCall(ClientCall of, HttpFault cause) {
    if (call == of) {
      endCall(cause);
    }
  }

  /// Closes the connection if it is idle.
  void closeIdle() {
    if (call == null) {
      ctx().close();
    }
  }

  /// Runs a task on this connection's loop; false if the loop is shut down.
  boolean onLoop(Runnable task) {
    if (executor().inEventLoop()) {
      task.run();
      return true;
    }
    try {
      executor().execute(task);
      return true;
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  @Override
  protected void process() {
    if (processing) {
      return;
    }
    processing = true;
    try {
      while (step()) {
        // Each step handles one received head or piece of a body.
      }
    } catch (BadMessage e) {
      endCall(new HttpFault(HttpFault.Kind.PROTOCOL, pool.endpoint() + " sent: " + e.reason()));
    } finally {
      processing = false;
    }
  }

  @Override
  protected boolean wantsRead() {
    if (responseReceived) {
      return input().readable() == 0;
    }
    return incoming == null || incoming.wantsRead();
  }

  @Override
  protected void writabilityChanged() {
    if (writer != null) {
      writer.run();
    }
  }

  @Override
  protected void inputEnded() {
    ctx().close();
  }

  @Override
  public void abort(Throwable cause) {
    if (call == null) {
      ctx().close();
    } else if (incoming == null && !begun && !(cause instanceof HttpFault)) {
      // The same as if the peer had closed: this may cause another attempt.
      ctx().close();
    } else {
      endCall(cause instanceof HttpFault fault ? fault : closedFault(cause));
    }
  }

  /// Without an answer, there is nothing to wait for. A running answer has its own limits.
  @Override
  protected void starved(HttpFault fault) {
    if (call == null) {
      ctx().close();
    } else if (incoming == null) {
      endCall(fault);
    }
  }

  @Override
  protected void closed(Throwable cause) {
    if (input == null) {
      input().release();
      return;
    }
    inputDeadline().cancel();
    Objects.requireNonNull(output).cancel();
    pool.closed(this);
    ClientCall open = call;
    if (open == null) {
      input().release();
      return;
    }
    stopWriter();
    if (incoming != null) {
      incoming.feed();
      return;
    }
    call = null;
    input().release();
    retryOrFail(open, reused && !begun, closedFault(cause));
  }

  @Override
  public EventExecutor loop() {
    return executor();
  }

  @Override
  public void bodyWanted() {
    if (call != null && channel().isActive()) {
      inputDeadline().in(call.timeouts().idle());
      readIfWanted();
    }
  }

  @Override
  public void bodyReceived() {
    responseReceived = true;
    if (!channel().isActive()) {
      input().release();
      return;
    }
    inputDeadline().clear();
    finishIfDone();
  }

  @Override
  public void bodyAbandoned() {
    endCall(new HttpFault(HttpFault.Kind.ABORTED, "the answer was not read to its end"));
  }

  @Override
  public void bodyFailed(HttpFault fault) {
    endCall(fault);
  }

  @Override
  public void bodySent() {
    writer = null;
    requestSent = true;
    flushSoon();
    if (incoming == null && call != null) {
      inputDeadline().in(call.timeouts().response());
    }
    finishIfDone();
  }

  @Override
  public void bodyFailed(Throwable cause) {
    writer = null;
    endCall(new HttpFault(HttpFault.Kind.ABORTED, "the body to send failed", cause));
  }

  @Override
  public void bodyStalled(boolean stalled) {
    if (stalled && call != null) {
      Objects.requireNonNull(output).in(call.timeouts().idle());
    } else {
      Objects.requireNonNull(output).clear();
    }
  }

  /// The server may have answered before it closed its side, so this waits for the answer.
  @Override
  public void writeFailed(Throwable cause) {
    keepAlive = false;
    if (writer != null) {
      stopWriter();
      if (incoming == null && call != null) {
        inputDeadline().in(call.timeouts().response());
      }
    }
  }

  private Deadline inputDeadline() {
    return Objects.requireNonNull(input);
  }

  private boolean step() throws BadMessage {
    if (call == null) {
      if (input().readable() > 0) {
        ctx().close();
      }
      return false;
    }
    if (incoming != null) {
      IncomingBody body = incoming;
      body.feed();
      if (incoming == body && !body.isWaiting()) {
        inputDeadline().clear();
      }
      return false;
    }
    begun |= input().readable() > 0;
    if (responseReceived || !parser.advance(input())) {
      return false;
    }
    StatusLine line = StatusLine.parse(parser.startLine());
    Headers headers = parser.finish();
    Function<Headers, Connection> upgrade = call.upgrade();
    if (line.status() == 101
        && upgrade != null
        && input().readable() == 0
        && channel().isActive()) {
      ClientCall asked = call;
      call = null;
      handOver(upgrade.apply(headers));
      asked.answered(Response.empty(101, headers));
      return false;
    }
    if (line.status() < 200) {
      takeInterim(line.status(), headers);
      return true;
    }
    takeAnswer(call, line, headers);
    return true;
  }

  private void takeInterim(int status, Headers headers) throws BadMessage {
    if (status == 101 || ++interim > MAX_INTERIM) {
      throw new BadMessage("too many interim answers, or one that was not asked for");
    }
    ClientCall open = call;
    if (status == 100 && open != null && open.awaitsConsent() && !consented) {
      consented = true;
      inputDeadline().clear();
      open.consented(headers);
    }
  }

  private void takeAnswer(ClientCall of, StatusLine line, Headers headers) throws BadMessage {
    if (line.status() == MISDIRECTED) {
      keepAlive = false;
      pool.closeIdle();
      if (of.repeat()) {
        sendElsewhere(of);
        return;
      }
    }
    Framing framing = Framing.ofResponse(headers, line.status(), of.request().method());
    inputDeadline().clear();
    keepAlive &=
        line.keepsAlive(headers) && !framing.ambiguous() && framing.length() != Framing.UNTIL_CLOSE;
    if (!requestSent && (writer == null || line.status() >= 300)) {
      stopWriter();
      keepAlive = false;
    }
    BodyDecoder decoder = new BodyDecoder(framing.length(), pool.client().config().limits());
    Body body = Body.empty();
    if (decoder.isDone()) {
      responseReceived = true;
      finishIfDone();
    } else {
      IncomingBody arriving =
          new IncomingBody(this, input(), decoder, pool.client().config().chunkSize());
      incoming = arriving;
      body = arriving;
      arriving.start();
    }
    of.answered(new Response(line.status(), headers, body));
  }

  /// Repeats a call on a new connection, after a new look-up of the server's name.
  private void sendElsewhere(ClientCall of) {
    call = null;
    stopWriter();
    ctx().close();
    pool.submit(of, true);
  }

  private void write(ClientCall of, @Nullable ByteBuf head) {
    Body body = of.takeBody();
    if (body == null) {
      if (head != null) {
        head.release();
      }
      endCall(new HttpFault(HttpFault.Kind.ABORTED, "the request was given up"));
      return;
    }
    long framing = body.length() < 0 ? Framing.CHUNKED : body.length();
    BodyWriter sending = new BodyWriter(ctx(), head, body, framing, this);
    writer = sending;
    sending.run();
  }

  private ByteBuf head(ClientCall of) {
    Request request = of.request();
    HeadBuilder head = heads();
    Optional<Gateway> gateway = pool.client().gateway();
    head.text(request.method()).text(" ");
    if (gateway.isPresent() && pool.endpoint().plain()) {
      head.text("http://" + request.headers().getOr("Host", pool.endpoint().toString()));
      head.text(request.target()).text(" HTTP/1.1\r\n" + gateway.get().authorizationField());
    } else {
      head.text(request.target()).text(" HTTP/1.1\r\n");
    }
    if (!request.headers().contains("Host")) {
      head.field("Host", pool.endpoint().toString());
    }
    head.fields(request.headers());
    long length = request.body().length();
    if (length < 0) {
      head.text("Transfer-Encoding: chunked\r\n");
    } else if (length > 0 || request.method().startsWith("P")) {
      head.text("Content-Length: ").number(length).text("\r\n");
    }
    head.text(of.awaitsConsent() ? "Expect: 100-continue\r\n\r\n" : "\r\n");
    int room = length > 0 && length <= BodyWriter.SMALL && !of.awaitsConsent() ? (int) length : 0;
    return head.build(ctx().alloc(), room);
  }

  private void finishIfDone() {
    if (call == null || !responseReceived || writer != null) {
      return;
    }
    call = null;
    incoming = null;
    inputDeadline().clear();
    if (keepAlive && requestSent && input().readable() == 0) {
      release();
    } else {
      ctx().close();
    }
  }

  private void release() {
    call = null;
    responseReceived = false;
    if (!channel().isActive()) {
      return;
    }
    inputDeadline().in(pool.client().config().idle());
    pool.release(this);
    readIfWanted();
  }

  /// Ends the running call, and closes the connection.
  private void endCall(HttpFault cause) {
    ClientCall open = call;
    IncomingBody body = incoming;
    call = null;
    incoming = null;
    try {
      stopWriter();
      ctx().close();
      input().release();
      if (body != null) {
        body.cut(cause);
      }
    } finally {
      if (open != null) {
        open.fail(cause);
      }
    }
  }

  private void stopWriter() {
    BodyWriter sending = writer;
    writer = null;
    if (sending != null) {
      sending.stop();
    }
  }

  private void retryOrFail(ClientCall of, boolean mayRetry, HttpFault cause) {
    if (mayRetry && of.repeat()) {
      pool.submit(of, true);
    } else {
      of.fail(cause);
    }
  }

  private HttpFault closedFault(@Nullable Throwable cause) {
    String message = pool.endpoint() + " closed the connection before it answered";
    return cause == null
        ? new HttpFault(HttpFault.Kind.CLOSED, message)
        : new HttpFault(HttpFault.Kind.CLOSED, message, cause);
  }

  private void inputTooLate() {
    ClientCall open = call;
    if (open == null) {
      ctx().close();
      return;
    }
    if (pool.client().isToOutside() && open.awaitsConsent() && !consented && incoming == null) {
      consented = true;
      open.consented(new Headers());
      return;
    }
    String what = incoming == null ? "did not answer" : "stalls its answer";
    endCall(timeout(open, what));
  }

  private void outputTooLate() {
    ClientCall open = call;
    if (open != null) {
      endCall(timeout(open, "does not take the body"));
    }
  }

  private HttpFault timeout(ClientCall of, String what) {
    String path = of.request().rawPath();
    return new HttpFault(
        HttpFault.Kind.TIMEOUT,
        pool.endpoint() + " " + what + " in time: " + of.request().method() + " " + path);
  }
}
