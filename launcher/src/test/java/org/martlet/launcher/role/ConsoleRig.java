package org.martlet.launcher.role;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.martlet.clusterclient.backend.DeviceAnswers;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.http.BlockingHandlers;
import org.martlet.common.http.Bodies;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.http.HttpHandler;
import org.martlet.common.http.Request;
import org.martlet.common.http.Response;
import org.martlet.common.http.ServerRequest;
import org.martlet.common.http.server.TrustedProxies;
import org.martlet.common.model.ClusterSecret;
import org.martlet.console.ClientEndpoints;
import org.martlet.console.Console;
import org.martlet.console.ConsoleSettings;
import org.martlet.control.api.SilentCluster;
import org.martlet.proxyserver.ProxyServerConfig;
import org.martlet.proxyserver.admin.AdminErrors;
import org.martlet.proxyserver.admin.AdminRouter;
import org.martlet.proxyserver.admin.AdminTable;
import org.martlet.proxyserver.auth.PasswordGuesses;
import org.martlet.proxyserver.auth.ReloadableAuth;
import org.martlet.proxyserver.auth.TempAuth;
import org.martlet.proxyserver.auth.federation.Federation;
import org.martlet.proxyserver.auth.federation.LinkAuthors;
import org.martlet.proxyserver.auth.keys.AccessKeys;
import org.martlet.proxyserver.auth.session.Revocations;
import org.martlet.proxyserver.auth.session.SessionTokens;
import org.martlet.proxyserver.auth.users.StoredUsers;
import org.martlet.proxyserver.cluster.RingRequests;
import org.martlet.proxyserver.cluster.StatusRequests;
import org.martlet.proxyserver.front.CatchErrors;
import org.martlet.proxyserver.front.Filter;
import org.martlet.proxyserver.front.JsonApi;
import org.martlet.proxyserver.front.Pipeline;
import org.martlet.proxyserver.front.TransactionIds;
import org.martlet.storageservice.SmallObjects;
import org.martlet.storageservice.container.ContainerInfo;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.policy.PolicyRequest;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Attached;
import org.martlet.storageservice.rights.Authorizer;
import org.martlet.storageservice.rights.Verdict;
import org.martlet.storageservice.seal.SealingKeys;
import tools.jackson.databind.json.JsonMapper;

/// Consoles over the proxy's real tokens and revocations, without a cluster. Their API responds
/// with the login of a valid token.
final class ConsoleRig {
  final Federation federation;
  final Revocations revocations;
  final LinkAuthors authors;
  final List<Map<String, Object>> audited = new CopyOnWriteArrayList<>();
  private final Supplier<Console> consoles;

  ConsoleRig(String toml, InstantSource clock) throws ConfigException {
    ProxyServerConfig config =
        ConfigReader.parse("test.toml", toml, ProxyServerConfig::read).config();
    Random random = new Random(1);
    ClusterSecret secret = new ClusterSecret(new byte[32]);
    SealingKeys keys = new SealingKeys(List.of(new byte[32]));
    AccessKeys.Place place = (account, container) -> new Memory(new ConcurrentHashMap<>());
    AccessKeys.Environment around =
        new AccessKeys.Environment(clock, Ticker.systemTicker(), random, Runnable::run);
    StoredUsers stored =
        new StoredUsers(
            config.accessKeys(), keys, place, StoredUsers.Hashing.on(1, Runnable::run), around);
    ReloadableAuth auth =
        new ReloadableAuth(new TempAuth(config.tempAuth(), stored, secret, clock));
    revocations = new Revocations(config.accessKeys(), place, around);
    federation =
        new Federation(
            config.identity(), auth, new SessionTokens(keys, place, around), revocations, clock);
    authors = new LinkAuthors(auth, federation, revocations, keys, random);
    ConsoleUsers users =
        new ConsoleUsers(
            auth,
            new FederatedUsers(federation, ConsoleRig::policies, keys, random),
            new PasswordGuesses(clock, random),
            id -> Optional.empty(),
            revocations,
            authors,
            (_, _) -> false);
    HttpHandler admin = adminApi(clock);
    HttpHandler api =
        server ->
            server.request().rawPath().startsWith(JsonApi.ROOT + "/cluster/")
                ? admin.handle(server)
                : CompletableFuture.completedFuture(
                    users
                        .holder(server.request().headers().getOr("X-Auth-Token", ""))
                        .map(user -> Response.text(200, user.login()))
                        .orElse(Response.empty(401)));
    ConsoleSettings settings =
        new ConsoleSettings(
            TrustedProxies.NONE,
            Optional.empty(),
            false,
            8080,
            List.of(),
            new ClientEndpoints(OptionalInt.empty(), "/auth/", Optional.empty()));
    consoles =
        () ->
            new Console(
                settings,
                api,
                users,
                secret,
                new Console.Environment(
                    clock, Runnable::run, entry -> audited.add(entry.fields())));
  }

  /// The real operations on a cluster, for external users.
  private HttpHandler adminApi(InstantSource clock) {
    SilentCluster cluster = new SilentCluster();
    AdminTable table =
        new AdminTable(
            Stream.concat(
                    new StatusRequests(cluster).routes().stream(),
                    new RingRequests(cluster).routes().stream())
                .toList());
    Authorizer rights =
        new Authorizer() {
          @Override
          public Verdict decide(
              Optional<Principal> who,
              Effect effect,
              ContainerInfo container,
              PolicyRequest.Facts facts) {
            return Verdict.Rule.NOTHING.verdict();
          }

          @Override
          public Attached attached(Principal who) {
            return policies(who);
          }
        };
    Filter sender =
        (request, next) -> {
          federation
              .holder(request.headers().getOr("X-Auth-Token", ""))
              .ifPresent(holder -> request.authenticated(holder.principal(), rights));
          return next.handle(request);
        };
    Filter.Next router =
        Filter.chain(
            List.of(new CatchErrors(new AdminErrors(table)::response)),
            new AdminRouter(table, sender));
    return BlockingHandlers.on(
        Runnable::run,
        new Pipeline(
            new TransactionIds(() -> 1, ""),
            clock,
            TrustedProxies.NONE,
            entry -> audited.add(entry.fields()),
            new DeviceAnswers(System::nanoTime),
            router));
  }

  /// The policy `deny` is for the group of contractors.
  private static Attached policies(Principal who) {
    String deny =
        """
        {"Version": "2012-10-17", "Statement": {"Effect": "Deny", "Action": "s3:*", "Resource": "*",
          "Condition": {"ForAnyValue:StringEquals": {"jwt:groups": "contractors"}}}}""";
    return who.grants().policies().contains("deny")
        ? new Attached("", Map.of("deny", IdentityPolicy.read(deny)), Optional.empty())
        : Attached.NONE;
  }

  record Reply(int status, String text) {
    String get(String field) {
      return JsonMapper.shared().readTree(text).path(field).asString("");
    }
  }

  /// Keeps cookies, also beyond their time. Each of its requests reaches a new console.
  final class Browser {
    final Map<String, String> cookies = new HashMap<>();
    private String token = "";

    Reply post(String path, Map<String, ?> content) {
      Reply reply = send("POST", "/api/" + path, JsonMapper.shared().writeValueAsBytes(content));
      if (path.startsWith("session/") && reply.status() == 200 && !path.endsWith("depart")) {
        token = reply.get("token");
      }
      return reply;
    }

    Reply get(String path) {
      return send("GET", "/" + path, new byte[0]);
    }

    private Reply send(String method, String target, byte[] body) {
      Headers headers = Headers.of("X-Martlet-Console", "1", "X-Auth-Token", token);
      cookies.forEach((name, value) -> headers.add("Cookie", name + "=" + value));
      Response response =
          consoles
              .get()
              .handle(
                  new Sent(
                      new Request(method, target, headers, Body.of(body)),
                      new InetSocketAddress("127.0.0.1", 4711)))
              .join();
      for (String line : response.headers().all("Set-Cookie")) {
        assertThat(line).contains("HttpOnly; SameSite=Strict").hasSizeLessThan(4096);
        String[] parts = line.split("[=;]");
        cookies.compute(parts[0], (name, old) -> line.contains("Max-Age=0") ? null : parts[1]);
      }
      return new Reply(
          response.status(), new String(Bodies.readAll(response.body(), 1 << 20).join(), UTF_8));
    }
  }

  record Sent(Request request, InetSocketAddress remoteAddress) implements ServerRequest {
    @Override
    public boolean expectsContinue() {
      return false;
    }

    @Override
    public void sendContinue(Headers headers) {}
  }

  private record Memory(Map<String, byte[]> objects) implements SmallObjects {
    @Override
    public Optional<byte[]> read(String name) {
      return Optional.ofNullable(objects.get(name));
    }

    @Override
    public void write(String name, byte[] content, Optional<Instant> until) {
      objects.put(name, content);
    }

    @Override
    public boolean replace(
        String name, Optional<byte[]> known, byte[] content, Optional<Instant> until) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean delete(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<String> list(String prefix, String after, int limit) {
      return List.of();
    }

    @Override
    public String mark(String name) {
      return "";
    }

    @Override
    public void changeMarks(Collection<String> names) {}
  }
}
