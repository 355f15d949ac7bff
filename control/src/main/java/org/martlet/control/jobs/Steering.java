package org.martlet.control.jobs;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.QueryString;
import org.martlet.common.job.JobStatus;
import org.martlet.common.job.ListedJob;
import org.martlet.common.job.Rate;

/// What an operator wants of one job or service.
///
/// - Errors: an [IllegalArgumentException] with a text for the operator.
///
/// @param rate the limits that are to change
public record Steering(Act act, String name, Rate rate) {
  private static final int MAX_NAME = 1024;
  private static final String NAME = "name";
  private static final String BYTES = "bytes_per_second";
  private static final String OBJECTS = "objects_per_second";
  private static final String REQUESTS = "requests_per_second";

  public enum Act {
    PAUSE,
    RESUME,
    RATE;

    public String path() {
      return JobsPage.PATH + "/" + word();
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Steering {
    if (name.isEmpty() || name.length() > MAX_NAME) {
      throw new IllegalArgumentException("name a job or a service, as 'martlet jobs' lists it");
    }
    if ((act == Act.RATE) == rate.equals(Rate.NONE)) {
      throw new IllegalArgumentException(
          act == Act.RATE
              ? "give a rate in bytes, objects or requests per second"
              : act.word() + " takes no rate");
    }
  }

  static Steering parse(Act act, QueryString query) {
    if (!Set.of(NAME, BYTES, OBJECTS, REQUESTS).containsAll(query.names())) {
      throw new IllegalArgumentException("the request has an unknown parameter");
    }
    return new Steering(
        act,
        query.getOr(NAME, ""),
        new Rate(number(query, BYTES), number(query, OBJECTS), number(query, REQUESTS)));
  }

  private static @Nullable Long number(QueryString query, String name) {
    String text = query.get(name);
    if (text != null && !text.matches("-?[0-9]{1,18}")) {
      throw new IllegalArgumentException(name + " must be a whole number");
    }
    return text == null ? null : Long.valueOf(text);
  }

  /// The path and query of the POST.
  public String target() {
    QueryString query = QueryString.empty().add(NAME, name);
    add(query, BYTES, rate.bytesPerSecond());
    add(query, OBJECTS, rate.objectsPerSecond());
    add(query, REQUESTS, rate.requestsPerSecond());
    return act.path() + "?" + query;
  }

  private static void add(QueryString query, String name, @Nullable Long number) {
    Optional.ofNullable(number).ifPresent(given -> query.add(name, given.toString()));
  }

  /// The control that this uses.
  public JobStatus.Control control(JobStatus status) {
    return act == Act.RATE ? status.controls().rate() : status.controls().pause();
  }

  /// Refuses what a job does not offer.
  public void check(JobStatus status) {
    boolean retries = act == Act.RESUME && status.state() == JobStatus.State.FAILED;
    if (!retries && !control(status).possible()) {
      String what =
          switch (act) {
            case PAUSE -> " cannot be paused: ";
            case RESUME -> " is not paused: ";
            case RATE -> " has no rate of its own: ";
          };
      throw new IllegalArgumentException(name + what + control(status).text());
    }
    if (act == Act.RATE) {
      status.rate().with(rate);
    }
  }

  /// What has been done, and how long it lasts.
  public String told(JobStatus status) {
    return switch (act) {
      case PAUSE -> status.name() + " is paused " + control(status).text();
      case RESUME ->
          status.name() + (status.state() == JobStatus.State.FAILED ? " starts again" : " goes on");
      case RATE -> status.name() + " has the new rate " + control(status).text();
    };
  }

  void applyTo(ListedJob job) throws InterruptedException {
    JobStatus status = job.status();
    check(status);
    switch (act) {
      case PAUSE -> job.pause();
      case RESUME -> job.resume();
      case RATE -> job.limit(status.rate().with(rate));
    }
  }
}
