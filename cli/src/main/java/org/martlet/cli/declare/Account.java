package org.martlet.cli.declare;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.S3Signature;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.auth.operator.AccountKeys;
import org.martlet.proxyserver.auth.policy.AccessRequests;
import org.martlet.proxyserver.auth.policy.Explainer.Explanation;
import org.martlet.storageservice.policy.Action;

/// Sends an operator's requests about one account and its buckets, to either API.
///
/// - Threads: one.
public final class Account {
  /// Half the life of a borrowed key.
  private static final Duration RENEWAL = Duration.ofMinutes(5);

  private final UserApi api;
  private final String name;
  private AccountKeys.Lent key;
  private Instant borrowed = Instant.now();
  private int plannedBuckets;

  /// @param name as before the colon of a login
  public Account(UserApi api, String name) throws Refused {
    this.api = api;
    this.name = name;
    this.key = api.accountKey(name);
  }

  /// Sends a request to Swift's API.
  ///
  /// @param path after the account's: empty, or `/BUCKET`
  public Answer swift(String method, String path, Headers headers) throws Refused {
    String account = PercentCoding.encode(storageName());
    return api.send(new Call(method, "/v1/" + account + path, headers, ""));
  }

  /// How many buckets the plan creates so far.
  int plannedBuckets() {
    return plannedBuckets;
  }

  void planBucket() {
    plannedBuckets++;
  }

  /// As in Swift's URLs.
  String storageName() {
    return key.storageAccount();
  }

  /// Whether a name is that of any account in Swift's URLs.
  boolean isStorageName(String other) {
    String prefix = storageName().substring(0, storageName().length() - name.length());
    return !prefix.isEmpty() && other.startsWith(prefix);
  }

  /// The rule that keeps these requests from an action; empty if none is known.
  ///
  /// @param path `/BUCKET`
  Optional<String> denial(String path, Action action) throws Refused {
    var question =
        new AccessRequests.Question(
            PercentCoding.decodeLeniently(path),
            Optional.of(name),
            "",
            name + ":.operator",
            action.text(),
            List.of(),
            List.of(".admin", ".reseller_admin"),
            List.of());
    Explanation verdict = api.call(AccessRequests.EXPLAIN, question);
    return verdict.isAllowed() ? Optional.empty() : Optional.of(verdict.rule());
  }

  /// Sends a request to the S3 API.
  public Answer s3(Call call) throws Refused {
    Instant now = Instant.now();
    if (now.isAfter(borrowed.plus(RENEWAL))) {
      key = api.accountKey(name);
      borrowed = now;
    }
    S3Signature signature =
        new S3Signature(key.accessKeyId(), key.secretAccessKey(), api.proxy().host(), now);
    Headers signed = signature.of(call.method(), call.target(), call.bytes());
    return api.proxy()
        .send(new Call(call.method(), call.target(), signed.addAll(call.headers()), call.body()));
  }

  /// The body of a successful response of the S3 API.
  static String body(Answer answer) throws Refused {
    String message = Xml.text(answer.body(), "Message");
    if (answer.statusCode() / 100 != 2 && !message.isEmpty()) {
      throw new Refused(answer.statusCode(), message);
    }
    return UserApi.body(answer);
  }
}
