package org.martlet.replicator.run;

import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.Endpoint;
import org.martlet.common.peer.LocalFault;
import org.martlet.common.peer.ReplicaFault;
import org.martlet.common.ring.Ring;
import org.martlet.common.ring.RingDevice;
import org.martlet.common.roots.RootQuestion;
import org.martlet.common.roots.Roots;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The root digests of a node's devices and of all their peers, from one request to each server.
/// The requests go out together, so that few writes come between the answers.
///
/// A server that fails has no answers. The passes then ask its
/// devices, and so find out what is wrong.
///
/// - Threads: any.
final class Look {
  private static final Logger LOG = LoggerFactory.getLogger(Look.class);

  private final LookPlan plan;
  private final RootServers servers;
  private final Executor executor;
  private final Map<Endpoint, CompletableFuture<Map<Integer, Roots>>> responses;
  private final AtomicReference<@Nullable Look> next = new AtomicReference<>();

  Look(LookPlan plan, RootServers servers, Executor executor) {
    this.plan = plan;
    this.servers = servers;
    this.executor = executor;
    this.responses = Maps.toMap(plan.requests().keySet(), server -> new CompletableFuture<>());
  }

  /// Sends the requests; call it once.
  void begin() {
    plan.requests().forEach((server, questions) -> executor.execute(() -> ask(server, questions)));
  }

  private void ask(Endpoint server, List<RootQuestion> questions) {
    Map<Integer, Roots> answers = new HashMap<>();
    try {
      Map<RootQuestion, Roots> given = servers.ask(server, questions);
      for (int position = 0; position < questions.size(); position++) {
        Roots roots = given.get(questions.get(position));
        if (roots != null) {
          answers.put(position, roots);
        }
      }
    } catch (ReplicaFault e) {
      LOG.debug("passes ask the devices of {} one by one", server, e);
    } finally {
      response(server).complete(answers);
    }
  }

  private CompletableFuture<Map<Integer, Roots>> response(Endpoint server) {
    return Objects.requireNonNull(responses.get(server));
  }

  /// The look that follows this one, for all who ask.
  private Look again() {
    Look fresh = new Look(plan, servers, executor);
    Look known = next.compareAndExchange(null, fresh);
    if (known != null) {
      return known;
    }
    fresh.begin();
    return fresh;
  }

  KnownRoots of(Rounds.Member member, Ring ring) {
    return plan.of(member, ring)
        .<KnownRoots>map(asked -> new View(member, asked))
        .orElse(KnownRoots.NONE);
  }

  private Optional<Roots> await(LookPlan.@Nullable Asked asked) throws LocalFault {
    if (asked == null) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(response(asked.server()).get().get(asked.position()));
    } catch (InterruptedException e) {
      throw new LocalFault(ReplicaFault.stopped(e));
    } catch (ExecutionException e) {
      throw new IllegalStateException("a response never fails", e);
    }
  }

  private final class View implements KnownRoots {
    private final Rounds.Member member;
    private final LookPlan.OfSpace asked;

    View(Rounds.Member member, LookPlan.OfSpace asked) {
      this.member = member;
      this.asked = asked;
    }

    @Override
    public Optional<Roots> own() throws LocalFault {
      return await(asked.own().get(member));
    }

    @Override
    public Optional<Roots> of(RingDevice primary) throws LocalFault {
      return await(asked.primaries().get(primary.id()));
    }

    @Override
    public KnownRoots again() {
      return Look.this.again().of(member, asked.ring());
    }
  }
}
