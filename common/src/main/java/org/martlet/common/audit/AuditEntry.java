package org.martlet.common.audit;

import java.net.InetAddress;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.martlet.common.http.LoggedTarget;
import org.martlet.common.http.Request;

/// One entry of the audit log, while it is put together. Nothing that it is given may be a secret.
///
/// - Shape: `docs/run/audit-log.md`.
/// - Bound: long texts are cut, and details beyond [#MAX_DETAILS] are left out.
/// - Threads: one at a time.
public final class AuditEntry {
  /// The form of `time`, in which texts have the order of their times.
  public static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private static final Pattern NAME =
      Pattern.compile("(?U)[\\w.-]+:[\\w.@+-]+|[a-z0-9._+-]+@[a-z0-9.-]+\\.[a-z]{2,}");
  private static final int MAX_TEXT = 2048;
  private static final int MAX_NAME = 256;
  private static final int MAX_DETAILS = 32;

  /// A bucket policy fits.
  private static final int MAX_DOCUMENT = 20 << 10;

  /// Each kind has its own queue and file, so that many entries of one push out none of another.
  public enum Kind {
    CHANGE,
    /// A change of one object's lock or ACL.
    OBJECT,
    LOGIN,
    REFUSAL;

    public String text() {
      return lower(this);
    }
  }

  public enum Outcome {
    DONE,
    /// The response began before the work had ended.
    BEGUN,
    FAILED,
    REFUSED
  }

  /// The way by which a request came.
  public enum Api {
    S3,
    SWIFT,
    JSON,
    CONSOLE,
    CLUSTER
  }

  /// The texts of an entry, in their order.
  public enum Field {
    RESOURCE,
    USER,
    PROVIDER,
    KEY,
    CLAIMED,
    REASON,
    CLIENT,
    API,
    METHOD,
    TARGET,
    TXN
  }

  private final Set<String> actions = new LinkedHashSet<>();
  private final Map<Field, String> texts = new EnumMap<>(Field.class);
  private final Map<String, String> details = new LinkedHashMap<>();
  private Kind kind;
  private Outcome outcome = Outcome.DONE;
  private int status;

  public AuditEntry(Kind kind) {
    this.kind = kind;
  }

  public static AuditEntry change(String action, String resource) {
    return new AuditEntry(Kind.CHANGE).action(action).set(Field.RESOURCE, resource);
  }

  public static boolean isRefusal(int status) {
    return status == 401 || status == 403;
  }

  public Kind kind() {
    return kind;
  }

  /// Empty if it is not set.
  public String text(Field field) {
    return texts.getOrDefault(field, "");
  }

  /// Adds an action, such as `user:Create`.
  public AuditEntry action(String action) {
    actions.add(action);
    return this;
  }

  /// Whether a text has the form of `account:user` or of a mail address. Any other text that was
  /// given as a name may be a password in the wrong field.
  public static boolean isName(String text) {
    return text.length() <= MAX_NAME && NAME.matcher(text).matches();
  }

  /// An empty text changes nothing, nor does the claim of a log-in that may be a password.
  public AuditEntry set(Field field, String text) {
    boolean mayBePassword = kind == Kind.LOGIN && field == Field.CLAIMED && !isName(text);
    if (!text.isEmpty() && !mayBePassword) {
      texts.put(field, cut(text, field == Field.CLAIMED ? MAX_NAME : MAX_TEXT));
    }
    return this;
  }

  public AuditEntry detail(String name, Object value) {
    if (details.size() < MAX_DETAILS) {
      details.put(cut(name, MAX_NAME), cut(value.toString(), MAX_TEXT));
    }
    return this;
  }

  /// Adds the policy or setting that was stored.
  public AuditEntry document(String text) {
    details.put("document", cut(text, MAX_DOCUMENT));
    return this;
  }

  public AuditEntry request(Api api, Request request, @Nullable InetAddress client) {
    return set(Field.API, lower(api))
        .set(Field.METHOD, request.method())
        .set(Field.TARGET, LoggedTarget.of(request.target()))
        .set(Field.CLIENT, client == null ? "" : client.getHostAddress());
  }

  /// Sets the status of the response, and the outcome that follows from it.
  public AuditEntry answered(int code) {
    status = code;
    if (kind == Kind.REFUSAL || isRefusal(code)) {
      return outcome(Outcome.REFUSED);
    }
    if (code >= 400 && kind == Kind.LOGIN) {
      // Anybody can make a log-in fail, and must not push out those that have succeeded.
      kind = Kind.REFUSAL;
      return outcome(code < 500 ? Outcome.REFUSED : Outcome.FAILED);
    }
    return outcome(code < 400 ? Outcome.DONE : Outcome.FAILED);
  }

  public AuditEntry outcome(Outcome result) {
    outcome = result;
    kind = result == Outcome.REFUSED ? Kind.REFUSAL : kind;
    return this;
  }

  /// The members of its JSON object.
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("kind", kind.text());
    fields.put("outcome", lower(outcome));
    fields.put("actions", List.copyOf(actions));
    texts.forEach((field, text) -> fields.put(lower(field), text));
    if (status != 0) {
      fields.put("status", status);
    }
    if (!details.isEmpty()) {
      fields.put("details", new LinkedHashMap<>(details));
    }
    return fields;
  }

  private static String cut(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most) + "...";
  }

  static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
