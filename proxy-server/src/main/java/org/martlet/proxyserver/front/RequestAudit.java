package org.martlet.proxyserver.front;

import com.google.common.base.Joiner;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.martlet.common.audit.AuditEntry;
import org.martlet.common.audit.AuditEntry.Api;
import org.martlet.common.audit.AuditEntry.Field;
import org.martlet.common.audit.AuditEntry.Kind;
import org.martlet.common.audit.AuditEntry.Outcome;
import org.martlet.common.audit.AuditLog;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.storageservice.container.Effect;
import org.martlet.storageservice.policy.Action;
import org.martlet.storageservice.policy.Principal;
import org.martlet.storageservice.rights.Verdict;

/// Gathers what the audit log says about one request, and records it when the request ends.
///
/// Refusals and the [Effect]s that change rights or settings get here by themselves. So does every
/// request to the JSON API that is no GET or HEAD. A handler adds what only it knows, never a
/// secret: `request.audit().changes("user:Create", login).detail("groups", groups)`.
///
/// - Threads: any.
public final class RequestAudit {
  private record Denial(Effect effect, Verdict verdict) {}

  /// What a request does, if that is worth an entry.
  private static final class Deed {
    private final Set<String> actions = new LinkedHashSet<>();
    private final Map<String, String> details = new LinkedHashMap<>();
    private Kind kind = Kind.CHANGE;
  }

  private final RequestContext request;
  private final AuditLog log;
  private volatile Api api = Api.SWIFT;
  private volatile @Nullable Principal sender;
  private volatile String key = "";

  /// The latest write that was allowed: it counts if it bypasses a lock, or if one refuses it.
  private volatile @Nullable Effect write;

  private volatile String bucket = "";
  private volatile String code = "";

  /// The latest denial, also of a [#part]. It outlasts its entry.
  private volatile @Nullable Denial lastDenial;

  private RequestAudit whole = this;
  private @Nullable Deed deed;
  private @Nullable Denial denial;
  private String operation = "";
  private String document = "";
  private String resource = "";
  private String claimed = "";
  private String user = "";
  private String reason = "";
  private boolean changesNothing;
  private boolean isOmitted;
  private boolean hasEnded;

  /// @param request the client's own
  RequestAudit(RequestContext request, AuditLog log) {
    this.request = request;
    this.log = log;
  }

  /// For one of the many names in a bulk request, which has an outcome of its own. The caller ends
  /// it.
  public RequestAudit part(String name) {
    RequestAudit part = new RequestAudit(request, log);
    part.whole = whole;
    part.api = api;
    part.sender = sender;
    part.key = key;
    part.resource = name;
    return part;
  }

  public void cameBy(Api way) {
    api = way;
  }

  /// The bucket in the request's address, before its account is known.
  public void addresses(String name) {
    bucket = name;
  }

  /// The API's code for the error, such as `NoSuchKey`.
  public void failsWith(String errorCode) {
    code = errorCode;
  }

  void sentBy(Principal who) {
    sender = who;
  }

  /// The id of the key pair whose signature is valid.
  public void signedWith(String keyId) {
    key = keyId;
  }

  /// The action that an entry has unless the handler names one.
  public synchronized void calls(String action) {
    operation = action;
  }

  /// The request is about to change something.
  public synchronized RequestAudit changes(String action, String what) {
    deed().actions.add(action);
    resource = what;
    return this;
  }

  /// The request asks for a token or for temporary keys.
  public synchronized RequestAudit logsIn(String action) {
    deed().actions.add(action);
    deed().kind = Kind.LOGIN;
    return this;
  }

  /// The name or key id that the sender gives, before it is checked.
  public synchronized RequestAudit claims(String name) {
    claimed = name;
    return this;
  }

  /// The user that a log-in has proved.
  public synchronized RequestAudit proves(String login) {
    user = login;
    return this;
  }

  public synchronized RequestAudit detail(String name, Object value) {
    deed()
        .details
        .put(
            name,
            value instanceof Collection<?> many ? Joiner.on(',').join(many) : value.toString());
    return this;
  }

  /// The policy or setting that the request sends. It is shown only if it is accepted: a file that
  /// was sent by mistake may hold anything.
  public synchronized void document(String content) {
    document = content;
  }

  /// Why the request is refused or fails. The first reason counts.
  public synchronized void because(String why) {
    reason = reason.isEmpty() ? why : reason;
  }

  /// Takes the text of a refusal. That of another error may quote the request.
  public void because(ApiException problem) {
    if (api == Api.JSON) {
      code = problem.code().text();
    }
    String text = problem.text();
    if (text != null
        && (AuditEntry.isRefusal(problem.status())
            || problem.status() == 413
            || problem.status() == 429)) {
      because(text.strip());
    }
  }

  /// The response is a refusal, though its status is neither 401 nor 403.
  public synchronized RequestAudit refuses() {
    deed().kind = Kind.REFUSAL;
    return this;
  }

  /// The request only asks, whatever its method. A refusal is still recorded.
  public synchronized void changesNothing() {
    changesNothing = true;
  }

  /// The response is a challenge that the sender has asked for, and no refusal.
  public synchronized void omit() {
    isOmitted = true;
  }

  /// Notes the verdict on an effect that the request needs.
  void judged(Effect effect, Verdict verdict, Headers headers) {
    if (!verdict.isAllowed()) {
      denied(new Denial(effect, verdict));
    } else if (!effect.action().reads()) {
      AuditedEffects.kindOf(effect)
          .ifPresentOrElse(kind -> allowed(kind, effect, headers), () -> write = effect);
    }
  }

  /// Notes a right without which the request would go on, too. Only a bypass is then also used.
  void granted(Effect effect, Headers headers) {
    if (effect.action() == Action.BYPASS_GOVERNANCE_RETENTION) {
      addWrite();
      allowed(Kind.OBJECT, effect, headers);
    }
  }

  private void addWrite() {
    Effect latest = write;
    if (latest != null) {
      allowed(Kind.OBJECT, latest, new Headers());
    }
  }

  private synchronized void allowed(Kind kind, Effect effect, Headers headers) {
    Deed known = deed();
    boolean isNew = known.actions.add(effect.action().text());
    known.kind = kind;
    known.details.putAll(AuditedEffects.details(effect, headers));
    resource = effect.path().toString();
    if (hasEnded && isNew) {
      log.record(entry(known).outcome(Outcome.BEGUN));
    }
  }

  /// A denied write is a refusal whatever the response says, as for the segments of a large object.
  /// A denied read may still be allowed by the object's own ACL.
  private synchronized void denied(Denial next) {
    whole.lastDenial = next;
    Denial before = denial;
    denial = hasEnded ? null : next;
    Denial over = hasEnded ? next : before;
    if (over != null && !over.effect.action().reads()) {
      log.record(entry(over));
    }
  }

  /// Records the entry, if there is to be one.
  public void ended(int status) {
    ended(status, true);
  }

  /// @param isFinal false if the work goes on while the response is sent
  synchronized void ended(int status, boolean isFinal) {
    Denial denied = denial;
    denial = null;
    boolean isRefused = AuditEntry.isRefusal(status);
    if (isRefused && denied == null) {
      addWrite();
    }
    hasEnded = true;
    if (denied != null && (isRefused || !denied.effect.action().reads())) {
      log.record(entry(denied).answered(status));
      if (status >= 400) {
        return;
      }
    }
    if (isRefused ? !isOmitted : isWorthAnEntry(status)) {

      AuditEntry entry = entry(deed()).answered(status);
      if (status >= 400) {
        entry.set(Field.REASON, reason.isEmpty() && status == 401 ? unknownSender() : reason);
      } else if (!isFinal) {
        entry.outcome(Outcome.BEGUN);
      } else if (!document.isEmpty()) {
        entry.document(document);
      }
      log.record(entry);
    }
  }

  /// What is known about a request, whether or not it is worth an entry.
  record Summary(AuditEntry entry, String bucket, String code) {}

  synchronized Summary summary(int status) {
    return new Summary(
        entry(deed == null ? Kind.CHANGE : deed.kind).set(Field.REASON, explanation(status)),
        bucket,
        code);
  }

  private String explanation(int status) {
    Denial denied = lastDenial;
    if (denied != null && (AuditEntry.isRefusal(status) || !denied.effect.action().reads())) {
      return "%s on %s: %s"
          .formatted(
              denied.effect.action().text(),
              denied.effect.path(),
              entry(denied).text(Field.REASON));
    }
    if (reason.isEmpty() && status == 401) {
      return unknownSender();
    }
    return status < 400 || reason.equals(code) ? "" : reason;
  }

  private boolean isWorthAnEntry(int status) {
    if (changesNothing) {
      return false;
    }
    if (deed == null) {
      return api == Api.JSON && status < 400 && !Set.of("GET", "HEAD").contains(request.method());
    }
    // Many programs ask for their bucket before each upload.
    boolean existed = status == 202 || status == 409;
    return !(existed && deed.actions.equals(Set.of(Action.CREATE_BUCKET.text())));
  }

  private String unknownSender() {
    return hasToken() ? "the token is not valid, or has expired" : "no valid credentials";
  }

  private boolean hasToken() {
    Headers headers = request.clientHeaders();
    return headers.contains("X-Auth-Token") || headers.contains("X-Storage-Token");
  }

  private Deed deed() {
    if (deed == null) {
      deed = new Deed();
    }
    return deed;
  }

  private AuditEntry entry(Deed done) {
    AuditEntry entry = entry(done.kind).set(Field.RESOURCE, resource);
    done.actions.forEach(entry::action);
    if (done.actions.isEmpty() && !operation.isEmpty()) {
      entry.action(operation);
    }
    done.details.forEach(entry::detail);
    return entry;
  }

  private AuditEntry entry(Denial denied) {
    AuditEntry entry =
        entry(Kind.REFUSAL)
            .outcome(Outcome.REFUSED)
            .action(denied.effect.action().text())
            .set(Field.RESOURCE, denied.effect.path().toString())
            .set(
                Field.REASON,
                sender == null && hasToken() ? unknownSender() : denied.verdict.text());
    AuditedEffects.details(denied.effect, new Headers()).forEach(entry::detail);
    return entry;
  }

  private AuditEntry entry(Kind kind) {
    AuditEntry entry =
        new AuditEntry(kind)
            .request(api, request.received(), request.source().orElse(null))
            .set(Field.RESOURCE, request.routed().map(ObjectPath::toString).orElse(""))
            .set(Field.TXN, request.transactionId())
            .set(Field.KEY, key)
            .set(Field.CLAIMED, claimed);
    Principal who = sender;
    if (who != null) {
      entry.set(Field.USER, who.id()).set(Field.PROVIDER, who.provider());
    }
    return entry.set(Field.USER, user);
  }
}
