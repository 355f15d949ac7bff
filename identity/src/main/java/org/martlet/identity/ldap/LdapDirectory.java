package org.martlet.identity.ldap;

import com.google.common.base.Joiner;
import com.google.common.base.Throwables;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.martlet.identity.Provider;
import org.martlet.identity.ProviderCalls;
import org.martlet.identity.Subject;
import org.martlet.identity.Verification;

/// Checks passwords in a directory: searches the user and the groups, and then binds as the user.
/// Each log-in has a connection of its own, to the first server that responds.
///
/// - Errors: [ProviderUnavailable].
/// - Threads: any; blocks.
public final class LdapDirectory implements Provider {
  private static final int MAX_PASSWORD = 1024;

  /// How servers refuse wrong passwords and locked users.
  private static final Set<ResultCode> REFUSALS =
      Set.of(
          ResultCode.INVALID_CREDENTIALS,
          ResultCode.INAPPROPRIATE_AUTHENTICATION,
          ResultCode.CONSTRAINT_VIOLATION,
          ResultCode.UNWILLING_TO_PERFORM);

  private final LdapConfig config;
  private final LdapSchema schema;
  private final ProviderCalls calls;
  private final RefusedLogIns refused;
  private final SearchUser searcher;

  /// The server that responded last.
  private volatile int preferred;

  private @Nullable SSLContext tls;

  private interface Exchange<T> {
    T with(LDAPConnection connection) throws LDAPException;
  }

  public LdapDirectory(LdapConfig config, InstantSource clock) {
    this.refused = new RefusedLogIns(clock);
    this.searcher = new SearchUser(config.servers(), clock);
    this.config = config;
    this.schema = config.schema();
    this.calls = new ProviderCalls(config.name(), config.servers().link().timeout());
  }

  public LdapConfig config() {
    return config;
  }

  @Override
  public String name() {
    return config.name();
  }

  @Override
  public String check() {
    for (LDAPURL url : config.servers().urls()) {
      calls.make(() -> at(url, this::findBases));
    }
    return "LDAP at " + Joiner.on(", ").join(config.servers().urls()) + " has " + schema.userBase();
  }

  private boolean findBases(LDAPConnection connection) throws LDAPException {
    for (String base : List.of(schema.userBase(), schema.groupBase().orElse(schema.userBase()))) {
      if (connection.getEntry(base, SearchRequest.NO_ATTRIBUTES) == null) {
        throw new LDAPException(ResultCode.NO_SUCH_OBJECT, "bind_dn cannot see " + base);
      }
    }
    return true;
  }

  /// @param typed the user's name in any form of [LdapConfig#isNamedIn], or alone
  public Verification logIn(String typed, String password) {
    // A bind without a password succeeds, as an anonymous one; some servers end it at a NUL.
    return password.isEmpty() || password.contains("\0") || password.length() > MAX_PASSWORD
        ? new Verification.Invalid("the password is empty, too long, or has a NUL")
        : refused.orAsk(typed, password, () -> ask(typed, Optional.of(password)));
  }

  /// Who a user would be with the right password.
  public Verification lookUp(String typed) {
    return ask(typed, Optional.empty());
  }

  private Verification ask(String typed, Optional<String> password) {
    return config
        .searched(typed)
        .map(user -> calls.make(() -> atAny(connection -> verify(connection, user, password))))
        .orElseGet(
            () ->
                new Verification.Invalid(
                    "a name has 1 to 200 characters, none of *()\\:, and only a domain in domains"));
  }

  private Verification verify(LDAPConnection connection, String user, Optional<String> password)
      throws LDAPException {
    String attribute = schema.nameAttribute();
    List<SearchResultEntry> found = users(connection, schema.user(user));
    Optional<String> bare = config.withoutDomain(user);
    if (found.isEmpty() && bare.isPresent()) {
      found = users(connection, schema.user(bare.get()));
    }
    if (found.size() != 1) {
      return new Verification.Invalid(
          schema.user(user) + (found.isEmpty() ? " finds 0 users" : " finds several users"));
    }
    SearchResultEntry entry = found.getFirst();
    String name = values(entry, attribute).stream().sorted().findFirst().orElse("");
    if (name.isEmpty()
        || users(connection, Filter.createEqualityFilter(attribute, name)).size() != 1) {
      return new Verification.Invalid(entry.getDN() + " has no " + attribute + " of its own");
    }
    Optional<List<String>> all = new GroupSearch(schema, connection).of(entry, name);
    if (password.isPresent() && !binds(connection, entry.getDN(), password.get())) {
      return new Verification.Invalid("the password is wrong, or the user is locked");
    }
    if (all.isEmpty()) {
      return new Verification.Incomplete(GroupSearch.INCOMPLETE);
    }
    List<String> groups = all.get();
    String id = name.toLowerCase(Locale.ROOT);
    List<String> dn = List.of(DN.normalize(entry.getDN()));
    return new Verification.Valid(
        new Subject(
            name(),
            id,
            Map.of("sub", List.of(id), "dn", dn, "groups", groups),
            Map.of("ldap:username", List.of(id), "ldap:user", dn, "ldap:groups", groups)));
  }

  private static List<String> values(SearchResultEntry entry, String attribute) {
    String[] values = entry.getAttributeValues(attribute);
    return values == null ? List.of() : List.of(values);
  }

  /// Two at most, which is enough to know that a name is not unique.
  private List<SearchResultEntry> users(LDAPConnection connection, Filter filter)
      throws LDAPException {
    SearchRequest request =
        new SearchRequest(
            schema.userBase(),
            SearchScope.SUB,
            filter,
            schema.nameAttribute(),
            GroupSearch.MEMBER_OF);
    request.setSizeLimit(2);
    try {
      return Objects.requireNonNull(connection.search(request).getSearchEntries());
    } catch (LDAPSearchException e) {
      if (e.getResultCode().equals(ResultCode.SIZE_LIMIT_EXCEEDED) && e.getEntryCount() > 1) {
        return Objects.requireNonNull(e.getSearchEntries());
      }
      throw e;
    }
  }

  private static boolean binds(LDAPConnection connection, String dn, String password)
      throws LDAPException {
    try {
      connection.bind(dn, password);
      return true;
    } catch (LDAPException e) {
      if (REFUSALS.contains(e.getResultCode())) {
        return false;
      }
      throw e;
    }
  }

  private <T> T atAny(Exchange<T> exchange) throws IOException {
    List<LDAPURL> urls = config.servers().urls();
    StringJoiner problems = new StringJoiner("; ");
    int first = preferred;
    for (int i = 0; i < urls.size(); i++) {
      int server = (first + i) % urls.size();
      try {
        T result = at(urls.get(server), exchange);
        preferred = server;
        return result;
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
        if (searcher.isRefused()) {
          break;
        }
      }
    }
    throw new IOException(problems.toString());
  }

  private <T> T at(LDAPURL url, Exchange<T> exchange) throws IOException {
    searcher.checkNotRefused();
    try (LDAPConnection connection = config.servers().connect(url, tls())) {
      searcher.bind(connection);
      return exchange.with(connection);
    } catch (LDAPException e) {
      throw new IOException(url + ": " + inWords(e), e);
    }
  }

  private static String inWords(LDAPException problem) {
    return switch (problem.getResultCode().intValue()) {
      // The library's text has the filter, and people type passwords in place of names.
      case ResultCode.TIMEOUT_INT_VALUE -> "no response within the timeout";
      default ->
          problem.getResultCode().getName() + ": " + Throwables.getRootCause(problem).getMessage();
    };
  }

  private synchronized SSLContext tls() throws IOException {
    if (tls == null) {
      tls = config.servers().link().tls();
    }
    return tls;
  }
}
