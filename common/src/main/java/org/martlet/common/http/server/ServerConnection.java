package org.martlet.common.http.server;

import com.google.common.net.HostAndPort;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.PeerKey;
import org.martlet.common.http.Request;
import org.martlet.common.http.link.LinkUpgrade;
import org.martlet.common.http.wire.BadMessage;
import org.martlet.common.http.wire.BodyDecoder;
import org.martlet.common.http.wire.Connection;
import org.martlet.common.http.wire.Deadline;
import org.martlet.common.http.wire.Framing;
import org.martlet.common.http.wire.HeadBudget;
import org.martlet.common.http.wire.HeadBuilder;
import org.martlet.common.http.wire.HeadParser;
import org.martlet.common.http.wire.ReasonPhrase;
import org.martlet.common.http.wire.RequestLine;

/// A client's connection, for one request after the other. Each is answered before the next one is
/// read.
///
/// - Bounds: heads use no more memory than the [HeadBudget] has. While a request is running, at
///   most one read of the client's further data is in memory. No new request begins while the
///   client does not accept the previous answers.
/// - If a request was answered early, the rest of its data is discarded before the next request is
///   read or the connection is closed: an [UnreadRest].
/// - Threads: its event loop.
@SuppressWarnings("FutureReturnValueIgnored") // the channel tells of failed writes by itself
final class ServerConnection extends Connection implements ServerState.Guest {
  /// `Retry-After` for requests while the server stops: another server may be able to answer at
  /// once.
  private static final String RETRY_AFTER_SECONDS = "1";

  private final ServerState server;
  private final HeadParser parser;
  private final HeadBudget.Share heads;
  private @Nullable ServerExchange exchange;
  private @Nullable Deadline input;
  private @Nullable Deadline output;
  private boolean arrived;
  private boolean admitted;
  private boolean isKeptRefused;
  private boolean secure;
  private boolean misdirected;
  private boolean processing;
  private boolean inHead;
  private boolean closing;
  private boolean outputEnded;
  private boolean broken;
  private @Nullable UnreadRest unread;
  private boolean keepsAfterRest;
  private boolean paused;
  private volatile boolean cutOff;

  ServerConnection(ServerState server) {
    this.server = server;
    this.parser = new HeadParser(server.config().limits());
    this.heads = server.heads().share();
  }

  HttpServerConfig config() {
    return server.config();
  }

  String date() {
    return server.date().now();
  }

  /// Whether the server is stopping: the connection ends after the next answer.
  boolean isLeaving() {
    return server.isLeaving();
  }

  /// Whether the client uses TLS.
  boolean isSecure() {
    return secure;
  }

  String tlsVersion() {
    SslHandler tls = tls();
    return tls == null ? "" : tls.engine().getSession().getProtocol().replace("TLSv", "");
  }

  /// Takes a place among the server's connections, before it is known whether the client uses TLS.
  void arrive() {
    arrived = true;
    admitted = server.admit(this);
  }

  void speaksTls() {
    secure = true;
  }

  /// @param accepted whether plain HTTP is allowed here. If not, the client gets a message, except
  ///     for health checks, which load balancers and containers send
  void speaksPlain(boolean accepted) {
    misdirected = !accepted;
  }

  RequestTrace trace(Request request) {
    return server.meters().begin(request, remoteAddress(), server.log());
  }

  InetSocketAddress remoteAddress() {
    return (InetSocketAddress) channel().remoteAddress();
  }

  Deadline inputDeadline() {
    return Objects.requireNonNull(input);
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    input = new Deadline(executor(), this::inputTooLate);
    output =
        new Deadline(executor(), () -> abort(new HttpFault(HttpFault.Kind.TIMEOUT, "stalled")));
    if (!arrived) {
      arrive();
    }
    if (!admitted) {
      server.meters().refused(503);
      writeRefusal(503, "There are too many connections.", true);
      // To close it with unread input would reset it, and the client might never see the 503.
      isKeptRefused = server.keepsRefused();
      startClosing(!isKeptRefused);
      return;
    }
    inputDeadline().in(config().timeouts().idle());
    super.channelActive(ctx);
  }

  @Override
  protected void process() {
    if (processing) {
      return;
    }
    processing = true;
    try {
      while (step()) {
        // Each step handles one received request.
      }
    } catch (BadMessage e) {
      refuse(e.status(), e.reason(), false);
    } finally {
      processing = false;
    }
  }

  @Override
  protected boolean wantsRead() {
    if (unread != null) {
      return !paused;
    }
    return exchange == null ? channel().isWritable() : exchange.wantsRead();
  }

  @Override
  protected void writabilityChanged() {
    if (exchange != null) {
      exchange.writabilityChanged();
    } else if (channel().isWritable() && !closing) {
      outputStalled(false);
      process();
      readIfWanted();
    }
  }

  @Override
  protected void inputEnded() {
    if (closing) {
      ctx().close();
    } else if (unread != null) {
      startClosing(true);
    } else if (exchange != null) {
      exchange.inputEnded();
    } else {
      process();
    }
  }

  @Override
  protected void starved(HttpFault fault) {
    if (exchange != null) {
      exchange.starved(fault);
    } else if (unread == null) {
      refuse(503, "There is too little memory for the request now.", true);
    }
  }

  @Override
  protected void closed(Throwable cause) {
    if (input != null) {
      input.cancel();
    }
    if (output != null) {
      output.cancel();
    }
    boolean atWork = exchange != null && !exchange.isAnswered();
    try {
      String why = cutOff ? "the server stops" : "the client went away";
      closeExchange(new HttpFault(HttpFault.Kind.CLOSED, why, cause));
    } finally {
      input().release();
      endRest();
      if (!atWork) {
        heads.release();
      }
      if (admitted) {
        server.left(this);
      } else if (isKeptRefused) {
        server.refusedLeft();
      }
    }
  }

  /// Tells the owner of the request. Exceptions of its bodies during the close are passed on.
  private void closeExchange(HttpFault fault) {
    ServerExchange open = exchange;
    if (open == null) {
      return;
    }
    exchange = null;
    try {
      open.closed(fault);
    } finally {
      if (open.isAnswered()) {
        server.requestEnded();
      }
    }
  }

  /// The handler answered after the client had disconnected.
  void abandonedAnswer() {
    heads.release();
    server.requestEnded();
  }

  /// @param keep whether the connection serves further requests
  /// @param received whether the whole request was read
  void exchangeDone(boolean keep, boolean received) {
    exchange = null;
    heads.release();
    server.requestEnded();
    goOn(keep, received);
  }

  /// The request was answered before its end, which is in the following data.
  void exchangeDoneEarly(boolean keep, BodyDecoder rest) {
    exchange = null;
    heads.release();
    server.requestEnded();
    keepsAfterRest = keep;
    if (keep) {
      awaitRest(rest);
    } else {
      startClosing(false, rest);
    }
    process();
    readIfWanted();
  }

  /// The longest rest of a request that is read to its end.
  long mostDiscarded() {
    return server.discards().limits().bytes();
  }

  private void goOn(boolean keep, boolean received) {
    if (!keep || server.isDraining()) {
      startClosing(received && input().readable() == 0);
      return;
    }
    inHead = false;
    inputDeadline().in(config().timeouts().idle());
    process();
    readIfWanted();
  }

  void outputStalled(boolean stalled) {
    Deadline deadline = Objects.requireNonNull(output);
    if (stalled) {
      deadline.in(config().timeouts().body());
    } else {
      deadline.clear();
    }
  }

  /// The answer cannot be finished. If nothing was sent, this sends an error; otherwise it closes
  /// the connection, so that the client can see that the answer is incomplete.
  ///
  /// @param unbegun whether nothing of the answer was sent
  /// @param endsWithConnection whether the client could mistake the end of the connection for that
  ///     of the answer
  void exchangeBroken(boolean unbegun, boolean endsWithConnection) {
    exchange = null;
    server.requestEnded();
    if (unbegun) {
      writeRefusal(500, "Internal error.", false);
      startClosing(false);
      return;
    }
    if (endsWithConnection) {
      broken = true;
      channel().config().setOption(ChannelOption.SO_LINGER, 0);
    }
    startClosing(true);
  }

  /// Accepts no further request, and closes the connection if none is running; any thread.
  @Override
  public void drain() {
    if (!executor().inEventLoop()) {
      executor().execute(this::drain);
    } else if (unread != null) {
      unread.hurry(now());
      if (!isFlushing()) {
        inputDeadline().in(unread.patience(now()));
      }
    } else if (exchange == null && !closing && !parser.hasBegun()) {
      ctx().close();
    }
  }

  /// Closes the connection in any state; any thread.
  @Override
  public void closeNow() {
    cutOff = true;
    channel().close();
  }

  /// Whether [#closeNow] was called; any thread.
  boolean wasCutOff() {
    return cutOff;
  }

  private boolean step() throws BadMessage {
    if (unread != null) {
      return discard(unread);
    }
    ServerExchange open = exchange;
    if (open != null) {
      open.inputCame();
      return exchange == null && channel().isActive();
    }
    if (!channel().isWritable()) {
      ctx().flush();
      if (!channel().isWritable()) {
        outputStalled(true);
        return false;
      }
    }
    return nextRequest();
  }

  /// Discards the received rest of an answered request; true if another request may follow.
  private boolean discard(UnreadRest rest) {
    long pause;
    try {
      pause = rest.drop(input(), now());
    } catch (BadMessage e) {
      startClosing(false);
      return false;
    }
    if (rest.isReceived()) {
      endRest();
      goOn(keepsAfterRest, true);
      return !closing && channel().isActive();
    }
    if (input().hasEnded() && !closing) {
      // It ended before the answer did, and there will be no other event.
      startClosing(true);
      return false;
    }
    if (!isFlushing()) {
      Duration patience = rest.patience(now());
      if (!patience.isPositive() || !holds(rest.heldBytes())) {
        inputTooLate();
        return false;
      }
      inputDeadline().in(patience);
    }
    if (pause > 0) {
      paused = true;
      executor().schedule(this::goOnReading, pause, TimeUnit.NANOSECONDS);
    }
    return false;
  }

  private void goOnReading() {
    paused = false;
    readIfWanted();
  }

  /// @param body null if the end of the request is unknown
  private void awaitRest(@Nullable BodyDecoder body) {
    endRest();
    UnreadRest rest = new UnreadRest(server.discards(), body, now());
    if (server.isDraining()) {
      rest.hurry(now());
    }
    unread = rest;
    if (!isFlushing()) {
      inputDeadline().in(rest.patience(now()));
    }
  }

  private void endRest() {
    if (unread != null) {
      unread.close();
      unread = null;
      heads.release();
    }
  }

  /// Whether the last answer is still being sent.
  private boolean isFlushing() {
    return closing && !outputEnded;
  }

  private long now() {
    return executor().ticker().nanoTime();
  }

  private boolean nextRequest() throws BadMessage {
    boolean whole = parser.advance(input());
    long held = parser.heldBytes();
    if (!holds(held)) {
      throw new BadMessage(503, "The heads of requests take too much memory now.");
    }
    if (!whole) {
      if (input().hasEnded()) {
        ctx().close();
      } else if (parser.hasBegun() && !inHead) {
        inHead = true;
        inputDeadline().in(config().timeouts().head());
      }
      return false;
    }
    inHead = false;
    inputDeadline().clear();
    if (server.isDraining()) {
      refuse(503, "The server is stopping.", true);
      return false;
    }
    RequestLine line = RequestLine.parse(parser.startLine());
    Headers headers = parser.finish();
    HttpHandler handler =
        misdirected && !HealthPage.isAsked(line) ? toHttps(line, headers) : server.handler();
    int hosts = headers.all("Host").size();
    if (hosts > 1 || (hosts == 0 && line.minor() > 0)) {
      throw new BadMessage(hosts > 1 ? "There are two Host headers." : "There is no Host header.");
    }
    Framing framing = Framing.ofRequest(headers, line.minor());
    PeerKey key = LinkUpgrade.isAsked(headers) ? server.linkKey(headers.getOr("Host", "")) : null;
    if (key != null && !misdirected) {
      becomeLink(new ServerLink(server, key, headers.getOr("Host", ""), remoteAddress()), framing);
      return false;
    }
    ServerExchange next = new ServerExchange(this, line, headers, framing, held);
    exchange = next;
    server.requestBegan();
    next.start(handler);
    return exchange == null && channel().isActive();
  }

  /// Only the first page is led on: a link with a signature must not seem to work without TLS.
  private static HttpHandler toHttps(RequestLine line, Headers headers) throws BadMessage {
    Optional<HostAndPort> host = BrowserRedirect.host(line.method(), headers);
    if (host.isEmpty() || !line.target().equals("/")) {
      throw new BadMessage(421, "This port takes HTTPS only: use https:// in the URL.");
    }
    String url = "https://" + host.get().withDefaultPort(80) + "/";
    return request -> CompletableFuture.completedFuture(BrowserRedirect.to(url));
  }

  private void becomeLink(ServerLink link, Framing framing) throws BadMessage {
    if (framing.length() != 0 || input().readable() > 0) {
      throw new BadMessage("Nothing may follow the request for a link.");
    }
    HeadBuilder head = heads().text("HTTP/1.1 101 Switching Protocols\r\n");
    head.field("Connection", "Upgrade").field("Upgrade", LinkUpgrade.PROTOCOL);
    head.field(LinkUpgrade.CHALLENGE, link.challenge()).text("\r\n");
    ctx().writeAndFlush(head.build(ctx().alloc(), 0));
    handOver(link);
  }

  /// Sets how much memory the head and trailers of the request use; false if it is too much.
  boolean holds(long bytes) {
    return heads.hold(bytes);
  }

  private void inputTooLate() {
    if (closing) {
      ctx().close();
    } else if (unread != null) {
      startClosing(true);
    } else if (exchange != null) {
      exchange.inputTimedOut();
    } else if (parser.hasBegun()) {
      refuse(408, "The head of the request came too slowly.", false);
    } else {
      ctx().close();
    }
  }

  /// @param soonOver whether the client should try the same request again
  private void refuse(int status, String reason, boolean soonOver) {
    server.meters().refused(status);
    writeRefusal(status, reason, soonOver);
    startClosing(false);
  }

  private void writeRefusal(int status, String reason, boolean soonOver) {
    byte[] text = (reason + "\n").getBytes(StandardCharsets.ISO_8859_1);
    HeadBuilder head = heads();
    head.text("HTTP/1.1 ").number(status).text(" ").text(ReasonPhrase.of(status)).text("\r\n");
    head.field("Content-Type", "text/plain; charset=utf-8").field("Date", date());
    if (soonOver) {
      head.field("Retry-After", RETRY_AFTER_SECONDS);
    }
    head.text("Content-Length: ").number(text.length).text("\r\nConnection: close\r\n\r\n");
    ctx().write(head.build(ctx().alloc(), text.length).writeBytes(text));
  }

  private void startClosing(boolean atOnce) {
    input().release();
    startClosing(atOnce, null);
  }

  /// Ends our side when everything was sent: some clients read to that end.
  ///
  /// @param rest finds the end of the request; null if it is unknown
  private void startClosing(boolean atOnce, @Nullable BodyDecoder rest) {
    closing = true;
    inputDeadline().clear();
    awaitRest(rest);
    outputStalled(true);
    ctx()
        .writeAndFlush(Unpooled.EMPTY_BUFFER)
        .addListener(
            flushed -> {
              if (broken) {
                cut();
                return;
              }
              if (atOnce || !flushed.isSuccess() || input().hasEnded()) {
                ctx().close();
                return;
              }
              outputStalled(false);
              endOutput();
              awaitRest(rest);
              readIfWanted();
            });
  }

  private void endOutput() {
    outputEnded = true;
    SslHandler tls = tls();
    if (tls == null) {
      ((DuplexChannel) channel()).shutdownOutput();
    } else {
      tls.closeOutbound();
    }
  }
}
