package org.martlet.clusterclient.backend;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.martlet.clusterclient.backend.Attendance.State;
import org.martlet.clusterclient.quorum.Vote;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpClient;
import org.martlet.common.http.HttpFault;
import org.martlet.common.http.PercentCoding;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.Timeouts;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.peer.Budget;
import org.martlet.common.peer.CallEnvironment;
import org.martlet.common.peer.DeviceCalls;
import org.martlet.common.protocol.BackendHeaders;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Standing;
import org.martlet.common.runtime.Failures;

/// Sends one request to one device, with signature, id and timeouts, and counts failures.
///
/// Threads: any; nothing here blocks.
public final class BackendClient {
  private final HttpClient http;
  private final BackendSignature signature;
  private final ErrorLimiter limiter;
  private final BackendConfig config;
  private final Timeouts timeouts;
  private final WaitClock clock;
  private final UnansweredRequests unanswered = new UnansweredRequests();
  private final Attendance attendance = new Attendance();
  private final ContestedNames contested;
  private final ObjectGets gets;
  private final DeviceAnswers answers;
  private final Topology topology;
  private final Distances distances;

  public BackendClient(
      HttpClient http,
      BackendSignature signature,
      ErrorLimiter limiter,
      BackendConfig config,
      WaitClock clock) {
    this(
        http, signature, limiter, config, clock, Topology.UNKNOWN, new DeviceAnswers(clock::nanos));
  }

  BackendClient(
      HttpClient http,
      BackendSignature signature,
      ErrorLimiter limiter,
      BackendConfig config,
      WaitClock clock,
      Topology topology,
      DeviceAnswers answers) {
    this.topology = topology;
    this.distances = new Distances(topology, config.readAffinity());
    this.http = http;
    this.clock = clock;
    this.answers = answers;
    this.contested = new ContestedNames(clock);
    this.signature = signature;
    this.limiter = limiter;
    this.config = config;
    this.timeouts =
        new Timeouts(config.connectTimeout(), config.nodeTimeout(), config.nodeTimeout());
    this.gets = new ObjectGets(http, signature, timeouts);
  }

  /// An alarm for a thread that waits for answers.
  Alarm newAlarm() {
    return new Alarm(clock);
  }

  BackendConfig config() {
    return config;
  }

  Topology topology() {
    return topology;
  }

  Distances distances() {
    return distances;
  }

  WaitClock clock() {
    return clock;
  }

  public DeviceAnswers answers() {
    return answers;
  }

  ErrorLimiter limiter() {
    return limiter;
  }

  /// Sends the head and the body.
  ///
  /// @param slot the number of the copy: it tells the device which container replica to update
  public HttpClient.Call send(BackendNode node, int slot, BackendRequest request) {
    Request message = message(node, slot, request);
    long bodyBytes = message.body().length();
    HttpClient.Call call;
    if (!request.method().equals("GET")) {
      call = http.exchange(node.endpoint(), message, timeouts, signature);
    } else if (request.path().object() == null) {
      // A listing costs too much to make it twice.
      call = http.send(node.endpoint(), signed(node, message), timeouts);
    } else {
      call = gets.send(node, request.path(), message);
    }
    if (request.method().equals("HEAD") && distances.isFar(node.device())) {
      measure(node, call);
    }
    return counted(node, message, bodyBytes, call);
  }

  private void measure(BackendNode node, HttpClient.Call call) {
    long since = clock.nanos();
    Listening.to(
        call.response(),
        (response, problem) -> {
          if (response != null) {
            distances.took(node.device(), clock.nanos() - since);
          }
        });
  }

  /// Sends the head. The body waits for the device's consent.
  public HttpClient.Upload open(BackendNode node, int slot, BackendRequest request) {
    return open(node, message(node, slot, request));
  }

  /// The same for a request that is complete but for its signature.
  HttpClient.Upload open(BackendNode node, Request message) {
    return counted(node, message, -1, http.open(node.endpoint(), signed(node, message), timeouts));
  }

  /// Sends such a request, which is short and may be repeated.
  HttpClient.Call exchange(BackendNode node, Request message) {
    return counted(node, message, 0, http.exchange(node.endpoint(), message, timeouts, signature));
  }

  /// Sends such a request for a body of this length.
  HttpClient.Call get(BackendNode node, Request message, long length) {
    HttpClient.Call call = gets.send(node, message, length);
    answers.sent(node, message, call.response());
    return call;
  }

  /// Notes a response that is no vote.
  void answered(BackendNode node, int status) {
    boolean fails = (status >= 500 && status != 501) || isOurMistake(status);
    if (status == 507) {
      limiter.unusable(node.device());
    } else if (fails) {
      limiter.failed(node.device(), "status " + status);
    } else if (status == 100 || status == 201) {
      limiter.accepted(node.device());
    }
    if (attendance.of(node.device()) != State.VOTELESS) {
      attendance.note(node.device(), fails ? State.FAILED : State.PRESENT);
    }
  }

  /// Whether the device's last request has failed.
  boolean hasFailed(BackendNode node) {
    return needsStandIn(node) || attendance.of(node.device()) == State.FAILED;
  }

  /// Sends a request that names no partition.
  ///
  /// @param rest of the path after the device's name, and the query
  HttpClient.Call sendToDevice(
      BackendNode node, String method, String rest, byte[] body, String transactionId) {
    return sendToDevice(node, method, rest, Body.of(body), transactionId);
  }

  /// The same with a body that is sent as it arrives.
  HttpClient.Call sendToDevice(
      BackendNode node, String method, String rest, Body body, String transactionId) {
    String target = "/" + PercentCoding.encodePath(node.device().device()) + rest;
    Headers headers = Headers.of(BackendHeaders.TRANSACTION, transactionId);
    signature.sign(node.endpoint(), method, target, body.length(), headers);
    Request message = new Request(method, target, headers, body);
    return counted(node, message, body.length(), http.send(node.endpoint(), message, timeouts));
  }

  /// For blocking requests of the kind that replicas send to each other, at any rate.
  ///
  /// @param patience for the head of each answer
  public DeviceCalls calls(BackendNode node, Duration patience) {
    Timeouts limits = new Timeouts(timeouts.connect(), patience, timeouts.idle());
    Budget unlimited = new Budget(0, 0, () -> 1, InstantSource.system(), Thread::sleep);
    return new DeviceCalls(
        new CallEnvironment(http, signature, limits, unlimited),
        node.endpoint(),
        node.device().device());
  }

  private <C extends HttpClient.Call> C counted(
      BackendNode node, Request message, long bodyBytes, C call) {
    answers.sent(node, message, call.response());
    if (!isPunctual(node)) {
      unanswered.add(node.device(), bodyBytes, call.response());
    }
    return call;
  }

  /// Whether the device's answers come from this process.
  public boolean isLocal(BackendNode node) {
    return http.isLocal(node.endpoint());
  }

  boolean isLimited(BackendNode node) {
    return limiter.isLimited(node.device());
  }

  /// Whether the device will probably not take a change, so that another one should get it too.
  boolean needsStandIn(BackendNode node) {
    return isLimited(node) || attendance.of(node.device()) == State.HUNG;
  }

  /// Whether it is worth waiting for a device that is not needed.
  public boolean isPunctual(BackendNode node) {
    return !needsStandIn(node) && attendance.of(node.device()) != State.LATE;
  }

  /// Whether nothing speaks against an answer with a vote. A server that dies closes its
  /// connections, so its absence is known before a request fails.
  boolean isPresent(BackendNode node) {
    return attendance.of(node.device()) == State.PRESENT
        && !isLimited(node)
        && http.isConnected(node.endpoint());
  }

  /// Whether a device has lately refused a change of this object because of its clock.
  boolean isContested(ObjectPath object) {
    return contested.contains(object);
  }

  /// Notes that a device has let its grace pass. It is not punctual until it answers any request.
  void overdue(BackendNode node, CompletableFuture<?> answer) {
    if (!answer.isDone()) {
      attendance.note(node.device(), State.LATE);
      answers.troubled(node, "is late");
    }
  }

  /// Whether a device may get a request that is not needed: see [UnansweredRequests].
  boolean hasRoom(BackendNode node) {
    return isPunctual(node) || unanswered.hasRoom(node.device());
  }

  private Request message(BackendNode node, int slot, BackendRequest request) {
    String target = request.target(node);
    Headers headers = request.headers().copy();
    headers.set(BackendHeaders.TRANSACTION, request.transactionId());
    headers.set(BackendHeaders.REPLICA_INDEX, slot);
    return new Request(request.method(), target, headers, request.body().get());
  }

  private Request signed(BackendNode node, Request message) {
    signature.sign(node.endpoint(), message);
    return message;
  }

  private static boolean reads(String method) {
    return method.equals("GET") || method.equals("HEAD");
  }

  /// What a device's answer counts as. Also notes devices that fail, and those that work again.
  ///
  /// Some answers tell of our own mistake: a wrong signature, an unknown method, another machine at
  /// the device's address. They count as a failure of the device (503), because no client should
  /// see them. An answer that only says that the device lacks an ability (501) is no failure,
  /// nor is that of a device which does not vote yet.
  Vote vote(BackendNode node, BackendRequest request, Response response) {
    int status = response.status();
    boolean abstains =
        status == 503
            && (request.headers().contains(BackendHeaders.CLAIM)
                || response.headers().contains(BackendHeaders.LOST));
    if (status == 507) {
      limiter.unusable(node.device());
    } else if ((status >= 500 && status != 501 && !abstains) || isOurMistake(status)) {
      limiter.failed(node.device(), "status " + status);
    } else if (!reads(request.method()) && CopyCount.tookIt(request.method(), status)) {
      limiter.accepted(node.device());
    }
    int counted = isOurMistake(status) ? 503 : status;
    Vote vote = Votes.of(node.voter(), counted, request.path(), status, response.headers());
    if (!response.headers().contains(BackendHeaders.LOST)) {
      attended(node, vote);
    }
    if (counted >= 500 || (vote.standing() == Standing.FILLING && !node.handoff())) {
      answers.troubled(node, response);
    }
    if (status == 409 && request.path().object() != null) {
      contested.add(request.path());
    }
    return vote;
  }

  /// What the consent to an upload counts as.
  Vote consent(BackendNode node, HttpClient.Upload upload) {
    Vote vote = Vote.consent(node.voter(), Standing.of(upload.continueHeaders()));
    attended(node, vote);
    return vote;
  }

  /// A handoff's standing says nothing about the partitions that are its own.
  private void attended(BackendNode node, Vote vote) {
    boolean votes = vote.standing() == Standing.VOTER || node.handoff();
    State seen = votes ? State.PRESENT : State.VOTELESS;
    attendance.note(node.device(), vote.status() >= 500 ? State.FAILED : seen);
  }

  private static boolean isOurMistake(int status) {
    return status == 401 || status == 405 || status == 421;
  }

  /// Notes that a device did not answer. If we gave up ourselves, the device is not to blame.
  public void note(BackendNode node, Throwable problem) {
    if (wasAborted(problem)) {
      return;
    }
    answers.troubled(node, Failures.reason(Failures.cause(problem)));
    if (HttpFault.of(problem).kind() != HttpFault.Kind.EXHAUSTED) {
      limiter.failed(node.device(), String.valueOf(cause(problem).getMessage()));
      boolean hangs = HttpFault.of(problem).kind() == HttpFault.Kind.TIMEOUT;
      attendance.note(node.device(), hangs ? State.HUNG : State.FAILED);
    }
  }

  static boolean wasAborted(Throwable problem) {
    return cause(problem) instanceof HttpFault fault && fault.kind() == HttpFault.Kind.ABORTED;
  }

  private static Throwable cause(Throwable problem) {
    Throwable cause = problem.getCause();
    return problem instanceof CompletionException && cause != null ? cause : problem;
  }
}
