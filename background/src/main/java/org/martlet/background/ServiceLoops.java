package org.martlet.background;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.martlet.common.job.ListedJob;
import org.martlet.common.runtime.FatalErrors;
import org.martlet.common.runtime.LoopTimer;
import org.martlet.common.runtime.Timing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs services, each in a virtual thread of its own, until it is closed.
///
/// A service's first pass begins an interval after the start, or after [#passNow]. If a pass leaves
/// more to do, the next one may follow sooner.
public final class ServiceLoops implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceLoops.class);
  private static final Duration STOP_WITHIN = Duration.ofSeconds(15);

  private final List<Service> services;
  private final List<Loop> loops = new ArrayList<>();

  private ServiceLoops(List<Service> services) {
    this.services = List.copyOf(services);
  }

  /// @param metrics receives the metrics of the services
  public static ServiceLoops start(List<Service> services, MeterRegistry metrics, Timing timing) {
    ServiceLoops started = new ServiceLoops(services);
    services.forEach(new ServiceMeters(metrics)::register);
    for (Service service : services) {
      started.loops.add(new Loop(service, timing.timer(service.status().name())));
    }
    return started;
  }

  /// The work of each service, in the given order.
  public List<ServiceStatus> status() {
    return services.stream().map(Service::status).toList();
  }

  /// The services for the operators' list, which can pause them before they start.
  ///
  /// @param isHeld whether the budget of their requests is paused
  public static List<ListedJob> listed(List<Service> services, BooleanSupplier isHeld) {
    return services.stream().<ListedJob>map(one -> new ListedService(one, isHeld)).toList();
  }

  /// The service of a kind, if it runs here.
  public <S extends Service> Optional<S> find(Class<S> kind) {
    return services.stream().filter(kind::isInstance).map(kind::cast).findFirst();
  }

  /// Starts a pass of each service as soon as the current one has ended.
  public void passNow() {
    loops.forEach(Loop::wake);
  }

  /// Stops, and waits for running requests. Stop the budget of the requests before.
  @Override
  public void close() {
    loops.forEach(Loop::stop);
    loops.forEach(Loop::join);
    services.forEach(Service::stop);
  }

  private static final class Loop {
    private final Service service;
    private final Thread thread;
    private final LoopTimer timer;
    private volatile boolean stopped;

    Loop(Service service, LoopTimer timer) {
      this.timer = timer;
      this.service = service;
      this.thread = Thread.ofVirtual().name(service.status().name()).start(this::run);
    }

    private void run() {
      long begun = System.nanoTime();
      Duration pause = service.interval();
      while (!stopped) {
        try {
          timer.await(pause.minusNanos(System.nanoTime() - begun));
          pause = service.interval();
          service.gate().pass();
          begun = System.nanoTime();
          if (!stopped) {
            service.pass();
            pause = service.untilNext();
          }
        } catch (InterruptedException e) {
          return;
        } catch (RuntimeException | Error e) {
          LOG.error("{} failed and will be tried again", thread.getName(), e);
          FatalErrors.passOn(e);
        }
      }
    }

    void wake() {
      timer.wake();
    }

    void stop() {
      stopped = true;
      wake();
      service.gate().open();
      thread.interrupt();
    }

    void join() {
      try {
        if (!thread.join(STOP_WITHIN)) {
          LOG.warn("{} has not stopped within {}", thread.getName(), STOP_WITHIN);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
