package org.martlet.launcher.role;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.QueryString;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.Rate;
import org.martlet.common.protocol.BackendSignature;
import org.martlet.common.protocol.Refused;
import org.martlet.common.recon.ReplicationReport;
import org.martlet.control.cluster.LayoutPage;
import org.martlet.control.cluster.RingPage;
import org.martlet.control.jobs.JobsPage;
import org.martlet.control.jobs.Steering;
import org.martlet.replicator.sweep.HandoverCollector;

/// The state and the control of a process's background work, in front of its services:
/// `GET /recon/martlet/{replication,handovers}`, which has names only if it is signed, and
/// `POST /replication/{pause,resume,pass}`, signed.
///
/// - Threads: any.
final class BackgroundPage {
  private static final String STEERING = "/replication/";

  private final BackendSignature signature;
  private final RingPage rings;
  private final LayoutPage layout;
  private final JobsPage jobs;
  private final ClientRequests clients = new ClientRequests();
  private volatile @Nullable BackgroundService service;

  /// @param rings answers first
  BackgroundPage(BackendSignature signature, RingPage rings, LayoutPage layout, JobsPage jobs) {
    this.signature = signature;
    this.rings = rings;
    this.layout = layout;
    this.jobs = jobs;
  }

  /// Background work starts after the services that it uses.
  void began(BackgroundService background) {
    service = background;
  }

  /// Counts the requests of clients to the services behind this page.
  ClientRequests clients() {
    return clients;
  }

  /// Returns a handler that answers requests for this page, and passes on all others.
  HttpHandler before(HttpHandler handler) {
    HttpHandler behind =
        jobs.beforeService(layout.beforeService(clients.counted(rings.beforeService(handler))));
    return server -> {
      Request request = server.request();
      String path = request.rawPath();
      boolean mine =
          request.method().equals("POST")
              ? path.startsWith(STEERING)
              : path.equals(ReplicationReport.PATH) || path.equals(HandoverCollector.PATH);
      if (!mine) {
        return behind.handle(server);
      }
      try {
        if (request.method().equals("POST")) {
          signature.check(server);
          return BlockingHandlers.on(jobs.threads(), signed -> steer(path)).handle(server);
        }
        return CompletableFuture.completedFuture(
            status(request, server.isAdmitted() || signature.isOn(server)));
      } catch (Refused refused) {
        return CompletableFuture.completedFuture(refused.response());
      }
    };
  }

  private Response status(Request request, boolean withNames) {
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      throw new Refused(405, "The method is not allowed here", Headers.of("Allow", "GET, HEAD"));
    }
    if (request.rawPath().equals(HandoverCollector.PATH)) {
      return handovers(request);
    }
    ReplicationReport report =
        switch (request.target()) {
          case ReplicationReport.ONLY_RINGS -> BackgroundJson.ofRings(running());
          case ReplicationReport.ONLY_NOTABLE -> BackgroundJson.of(running()).notable();
          default -> BackgroundJson.of(running());
        };
    return Response.json(withNames ? report : report.withoutNames());
  }

  private Response handovers(Request request) {
    String policy = QueryString.parse(request.rawQuery()).getOr("policy", "");
    if (!policy.matches("[0-9]{1,9}")) {
      throw new Refused(400, "The query's policy must be the index of a storage policy");
    }
    return Response.json(
        running()
            .handovers(Integer.parseInt(policy))
            .orElseThrow(
                () -> new Refused(404, "This server has no objects of that storage policy")));
  }

  /// The background work in the form for Swift's tools.
  BackgroundRecon recon() {
    return new BackgroundRecon(() -> service);
  }

  private BackgroundService running() {
    BackgroundService background = service;
    if (background == null) {
      throw new Refused(503, "Background work has not begun yet");
    }
    return background;
  }

  private Response steer(String path) throws InterruptedException {
    try {
      BackgroundService background = running();
      switch (path.substring(STEERING.length())) {
        case "pause" -> steerRepair(Steering.Act.PAUSE);
        case "resume" -> steerRepair(Steering.Act.RESUME);
        case "pass" -> background.passNow();
        default -> throw new Refused(404, "No such command; there are pause, resume and pass");
      }
      return status(new Request("GET", ReplicationReport.PATH, new Headers(), Body.empty()), true);
    } catch (Refused refused) {
      return refused.response();
    }
  }

  private void steerRepair(Steering.Act act) throws InterruptedException {
    jobs.list().steer(new Steering(act, JobStatus.REPLICATION, Rate.NONE));
  }
}
