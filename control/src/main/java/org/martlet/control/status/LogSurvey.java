package org.martlet.control.status;

import static org.martlet.control.status.StorageNodes.Reader.lenient;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Iterables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.control.log.LogEvent;
import org.martlet.control.log.LogPage;
import org.martlet.control.operator.UserMistake;

/// The latest warnings and errors of all processes of a cluster. Equal ones count as one, also
/// those of different processes.
///
/// - Bound: the latest [#MOST] events, and the answers of [#AT_ONCE] servers.
/// - Threads: one.
public final class LogSurvey {
  private static final int SHOWN = 500;
  private static final int MOST = 5000;
  private static final int AT_ONCE = 32;
  private static final int REFUSED = 401;

  private final boolean signs;
  private final String text;
  private final Set<String> instances = new HashSet<>();
  private final Map<LogEvent, Event> events = new HashMap<>();
  private final List<Silent> silent = new ArrayList<>();

  /// @param time of the last one
  /// @param servers whose logs have it
  public record Event(
      @JsonUnwrapped LogEvent event, Instant time, long count, List<String> servers) {
    private Event with(Event other) {
      return new Event(
          event,
          time.isAfter(other.time) ? time : other.time,
          count + other.count,
          Stream.concat(servers.stream(), other.servers.stream()).toList());
    }

    private boolean contains(String text) {
      return Stream.concat(
              Stream.of(event.message(), event.logger(), event.error(), event.txn()),
              servers.stream())
          .anyMatch(part -> part != null && part.toLowerCase(Locale.ROOT).contains(text));
    }
  }

  /// @param reason why this server does not tell what it logged
  public record Silent(String server, String reason) {}

  /// @param found how many events are known
  /// @param events the latest of them, the last one first
  public record Report(int found, List<Event> events, List<Silent> silent) {}

  /// @param signs whether requests between servers are signed
  /// @param text that events must contain; empty for all
  LogSurvey(boolean signs, String text) {
    this.signs = signs;
    this.text = text.strip().toLowerCase(Locale.ROOT);
  }

  /// Asks all storage servers and proxies that the cluster's files name.
  ///
  /// @param others to ask, too
  /// @param own the answer of this process; null if it is no server
  /// @throws UserMistake if nobody answers
  public static LogSurvey take(
      StorageNodes nodes, Collection<Endpoint> others, LogPage.@Nullable Recent own, String text) {
    LogSurvey survey = new LogSurvey(nodes.cluster().signs(), text);
    Set<Endpoint> servers = new LinkedHashSet<>(nodes.services().keySet());
    servers.addAll(nodes.cluster().proxies());
    servers.addAll(others);
    boolean isAnswered = false;
    for (List<Endpoint> some : Iterables.partition(servers, AT_ONCE)) {
      for (Map.Entry<Endpoint, StorageNodes.Reply<LogPage.Recent>> answer :
          nodes.ask(some, "GET", LogPage.RECENT, lenient(LogPage.Recent.class)).entrySet()) {
        survey.add(answer.getKey().toString(), answer.getValue());
        isAnswered |= answer.getValue().status() != 0;
      }
    }
    if (own != null) {
      survey.add("this proxy", own);
    } else if (!isAnswered) {
      throw new UserMistake("no server answers");
    }
    return survey;
  }

  /// Notes the answer of one server.
  void add(String server, StorageNodes.Reply<LogPage.Recent> reply) {
    if (reply.message() != null) {
      add(server, reply.message());
    } else {
      silent.add(new Silent(server, reason(reply)));
    }
  }

  private String reason(StorageNodes.Reply<LogPage.Recent> reply) {
    return signs || reply.status() == 0 || reply.status() == REFUSED
        ? String.valueOf(reply.fault())
        : "servers only do this if backend_auth is hmac";
  }

  /// A process with several addresses counts once.
  private void add(String server, LogPage.Recent process) {
    if (!instances.add(process.instance())) {
      return;
    }
    process.events().stream()
        .filter(one -> !one.time().equals(Instant.EPOCH))
        .map(one -> new Event(one.event(), one.time(), Math.max(1, one.count()), List.of(server)))
        .filter(found -> found.contains(text))
        .forEach(found -> events.merge(found.event(), found, Event::with));
    if (events.size() > MOST) {
      List<Event> oldest =
          events.values().stream().sorted(Comparator.comparing(Event::time)).toList();
      oldest.subList(0, oldest.size() - MOST).forEach(old -> events.remove(old.event()));
    }
  }

  public Report report() {
    List<Event> found =
        events.values().stream().sorted(Comparator.comparing(Event::time).reversed()).toList();
    return new Report(
        found.size(), found.subList(0, Math.min(SHOWN, found.size())), List.copyOf(silent));
  }
}
