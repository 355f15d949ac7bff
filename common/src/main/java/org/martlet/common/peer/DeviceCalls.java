package org.martlet.common.peer;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.martlet.common.budget.Priority;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Endpoint;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.json.StrictJson;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackgroundIds;
import org.martlet.common.protocol.Reserves;

/// Sends signed requests to one device of one server, and reads whole answers up to a limit.
///
/// - Bound: an answer that is longer than expected is refused before it is read.
/// - Threads: any that may block.
public final class DeviceCalls {
  /// How much of an error's text to keep.
  private static final int ERROR_BYTES = 4096;

  /// About five minutes. After that, the device counts as unavailable.
  private static final int DEFERRALS_MAX = 600;

  private final CallEnvironment wire;
  private final Endpoint endpoint;
  private final String device;
  private final PolledQueue.Changes changes;
  private final LastAnswers polled;
  private final BackgroundIds ids = new BackgroundIds("repl", System.nanoTime());

  /// @param device its name, as in the ring
  public DeviceCalls(CallEnvironment wire, Endpoint endpoint, String device) {
    this(wire, endpoint, device, PolledQueue.Changes.UNKNOWN);
  }

  /// For a device of this process, which tells when its queues change: see [#poll].
  public DeviceCalls(
      CallEnvironment wire, Endpoint endpoint, String device, PolledQueue.Changes changes) {
    this.changes = changes;
    this.polled = new LastAnswers(changes);
    this.wire = wire;
    this.endpoint = endpoint;
    this.device = device;
  }

  /// The same device, for requests that neither the budget nor a pause may delay.
  public DeviceCalls unpaced() {
    return unpaced(wire.timeouts());
  }

  public DeviceCalls unpaced(Timeouts timeouts) {
    return new DeviceCalls(
        new CallEnvironment(wire.client(), wire.signature(), timeouts, Budget.unlimited()),
        endpoint,
        device,
        changes);
  }

  /// The same device, for requests of another priority.
  public DeviceCalls at(Priority priority) {
    return new DeviceCalls(wire.with(priority), endpoint, device, changes);
  }

  /// A whole answer of status 2xx.
  public static final class Answer {
    private final Headers headers;
    private final byte[] body;

    private Answer(Headers headers, byte[] body) {
      this.headers = headers;
      this.body = body;
    }

    public Headers headers() {
      return headers;
    }

    public byte[] body() {
      return body;
    }

    /// @throws IllegalArgumentException if the body is no such message
    public <T> T json(Class<T> type) {
      return StrictJson.read(body, type);
    }

    /// Whether the device says that it is a primary for the request.
    ///
    /// @throws IllegalArgumentException if it does not say
    public boolean isPrimary() {
      return switch (headers.getOr(BackendHeaders.PRIMARY, "")) {
        case "true" -> true;
        case "false" -> false;
        default -> throw new IllegalArgumentException(BackendHeaders.PRIMARY + " is missing");
      };
    }
  }

  /// Decodes the bytes of an answer.
  public interface Decoder<T> {
    /// @throws IllegalArgumentException if it is not a valid answer
    T decode(Answer answer);
  }

  /// @param pathAndQuery the part after the device's name
  /// @param max the most bytes of the answer
  public <T> T get(String pathAndQuery, int max, Decoder<T> decoder) throws ReplicaFault {
    return decoded(get(pathAndQuery), max, decoder);
  }

  /// @param pathAndQuery the part after the device's name
  /// @param max the most bytes of the answer
  public <T> T post(String pathAndQuery, byte[] body, int max, Decoder<T> decoder)
      throws ReplicaFault {
    return decoded(sendPaid(body.length, "POST", pathAndQuery, Body.of(body)), max, decoder);
  }

  /// Reads a queue. If that is known to be as it was before the same request, nothing is sent, and
  /// the answer is the same.
  ///
  /// @param pathAndQuery the part after the device's name
  /// @param max the most bytes of the answer
  public <T> T poll(
      PolledQueue queue, String method, String pathAndQuery, int max, Decoder<T> decoder)
      throws ReplicaFault {
    LastAnswers.Call call =
        () -> decoded(sendPaid(0, method, pathAndQuery, Body.empty()), max, answer -> answer);
    return decode(polled.or(queue, pathAndQuery, call), decoder);
  }

  /// Whether [#poll] would give its last answer again, without a request. Does not block.
  public boolean isUnchanged(PolledQueue queue, String pathAndQuery) {
    return polled.isCurrent(queue, pathAndQuery);
  }

  /// The answer to a request without a body, with any status. The caller reads the body of the
  /// answer.
  public Response get(String pathAndQuery) throws ReplicaFault {
    return sendPaid(0, "GET", pathAndQuery, Body.empty());
  }

  /// Sends a body that takes bytes from the budget while it is pulled, and waits for the head of
  /// the answer.
  ///
  /// @return an answer with any status
  public Response put(String pathAndQuery, Body body) throws ReplicaFault {
    return sendPaid(0, "PUT", pathAndQuery, body);
  }

  private Response sendPaid(long bytes, String method, String pathAndQuery, Body body)
      throws ReplicaFault {
    return send(bytes, new Request(method, "/" + device + pathAndQuery, new Headers(), body));
  }

  /// The device's name, as in the ring.
  public String device() {
    return device;
  }

  /// Signs and sends a request whose target begins with the device's name.
  ///
  /// @param bytes to take from the budget first
  /// @return an answer with any status
  public Response send(long bytes, Request request) throws ReplicaFault {
    try {
      wire.budget().takeRequest();
      wire.budget().takeBytes(bytes);
    } catch (ReplicaFault e) {
      request.body().close();
      throw e;
    }
    request.headers().set(BackendHeaders.TRANSACTION, ids.next());
    wire.priority().mark(request.headers());
    if (wire.priority() == Priority.REPAIR) {
      Optional<Budget> link = wire.link().filter(one -> one.bytesPerSecond() > 0);
      return link.isPresent() ? sendOver(link.get(), request) : sendUntilAdmitted(request);
    }
    wire.signature().sign(endpoint, request);
    return response(wire.client().send(endpoint, request, wire.timeouts()));
  }

  private Response sendOver(Budget link, Request request) throws ReplicaFault {
    Body sent = new PacedBody(request.body(), link);
    Response response =
        sendUntilAdmitted(new Request(request.method(), request.target(), request.headers(), sent));
    return new Response(
        response.status(), response.headers(), new PacedBody(response.body(), link));
  }

  /// The server has waited before it defers a request, so the next attempt follows at once.
  private Response sendUntilAdmitted(Request request) throws ReplicaFault {
    try (DeferrableRequest deferrable = new DeferrableRequest(request)) {
      Response response = response(deferrable.send(wire, endpoint));
      for (int i = 0; i < DEFERRALS_MAX && deferrable.isDeferredBy(response); i++) {
        response.body().close();
        wire.budget().takeRequest();
        response = response(deferrable.send(wire, endpoint));
      }
      return response;
    }
  }

  private Response response(HttpClient.Call call) throws ReplicaFault {
    try {
      return await(call.response());
    } catch (ReplicaFault e) {
      call.abort();
      throw e;
    }
  }

  /// The answer if its status is 2xx. Otherwise closes its body, and throws the matching fault.
  public Response successful(Response response) throws ReplicaFault {
    if (response.isSuccess()) {
      return response;
    }
    String text = "";
    try {
      text =
          new String(await(Bodies.readAll(response.body(), ERROR_BYTES)), StandardCharsets.UTF_8);
    } catch (ReplicaFault e) {
      text = "no words";
    }
    if (Reserves.isFull(response.headers())) {
      throw fault(ReplicaFault.Kind.FULL, "it is full");
    }
    boolean later = ReplicaFault.meansUnavailable(response.status());
    throw fault(
        later ? ReplicaFault.Kind.UNAVAILABLE : ReplicaFault.Kind.PROTOCOL,
        "it answered " + response.status() + ": " + text.strip());
  }

  public byte[] readAll(Response response, int max) throws ReplicaFault {
    byte[] bytes = await(Bodies.readAll(response.body(), max));
    wire.budget().owe(bytes.length);
    return bytes;
  }

  public <T> T decoded(Response response, int max, Decoder<T> decoder) throws ReplicaFault {
    Response good = successful(response);
    return decode(new Answer(good.headers(), readAll(good, max)), decoder);
  }

  private <T> T decode(Answer answer, Decoder<T> decoder) throws ReplicaFault {
    try {
      return decoder.decode(answer);
    } catch (IllegalArgumentException e) {
      throw new ReplicaFault(
          ReplicaFault.Kind.PROTOCOL, this + ": the answer is none: " + e.getMessage(), e);
    }
  }

  public <T> T await(CompletableFuture<T> future) throws ReplicaFault {
    try {
      return future.get();
    } catch (ExecutionException e) {
      HttpFault fault = HttpFault.of(e);
      throw new ReplicaFault(kindOf(fault), this + ": " + fault.getMessage(), fault);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ReplicaFault(ReplicaFault.Kind.STOPPED, this + ": interrupted", e);
    }
  }

  public ReplicaFault fault(ReplicaFault.Kind kind, String message) {
    return new ReplicaFault(kind, this + ": " + message);
  }

  public Budget budget() {
    return wire.budget();
  }

  private static ReplicaFault.Kind kindOf(HttpFault fault) {
    return switch (fault.kind()) {
      case CONNECT, TIMEOUT, CLOSED, ABORTED -> ReplicaFault.Kind.UNREACHABLE;
      case EXHAUSTED -> ReplicaFault.Kind.UNAVAILABLE;
      case PROTOCOL, TOO_LARGE -> ReplicaFault.Kind.PROTOCOL;
    };
  }

  /// `host:port/device`.
  @Override
  public String toString() {
    return endpoint + "/" + device;
  }
}
