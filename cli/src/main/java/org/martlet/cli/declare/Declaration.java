package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.config.ConfigTable;
import org.martlet.common.config.LoadedConfig;

/// The content of a file for `martlet apply`, checked as far as that needs no cluster.
///
/// @param source the file in messages
record Declaration(
    String source,
    List<DeclaredPolicy> policies,
    List<DeclaredUser> users,
    List<DeclaredGroup> groups,
    List<DeclaredKey> keys,
    List<DeclaredAccount> accounts,
    List<DeclaredBucket> buckets) {

  /// Reads TOML, or JSON of the same shape.
  ///
  /// @param environment has the secrets that the file names by their variables
  /// @throws ConfigException with all problems
  static LoadedConfig<Declaration> parse(
      String source, String text, Map<String, String> environment) throws ConfigException {
    SecretSources secrets = new SecretSources(environment);
    Function<ConfigTable, Declaration> reader =
        root ->
            new Declaration(
                source,
                each(root, "policy", "name", DeclaredPolicy::read),
                each(root, "user", "name", table -> DeclaredUser.read(table, secrets)),
                each(root, "group", "name", DeclaredGroup::read),
                each(root, "key", "id", table -> DeclaredKey.read(table, secrets)),
                each(root, "account", "name", DeclaredAccount::read),
                each(root, "bucket", "name", DeclaredBucket::read));
    return text.stripLeading().startsWith("{")
        ? ConfigReader.parseJson(source, text, reader)
        : ConfigReader.parse(source, text, reader);
  }

  /// @param naming the key that differs between all these tables
  private static <T extends Plan.Entry> List<T> each(
      ConfigTable root, String kind, String naming, Function<ConfigTable, T> reader) {
    Map<String, Integer> lines = new HashMap<>();
    return root.tables(
        kind,
        table -> {
          T entry = reader.apply(table);
          Integer first = lines.putIfAbsent(entry.subject(), entry.line());
          if (first != null && !entry.subject().equals(kind + " ")) {
            table.problem(naming, "is that of the " + kind + " in line " + first + ", too");
          }
          return entry;
        });
  }

  /// Policies come first, so that no new user is without a `Deny` for a moment.
  /// Users come before their keys, and before the buckets that grant them something.
  List<Plan.Entry> entries() {
    List<Plan.Entry> all = new ArrayList<>(policies);
    all.addAll(users);
    all.addAll(groups);
    all.addAll(keys);
    all.addAll(accounts);
    all.addAll(buckets);
    return all;
  }

  boolean hasUser(String login) {
    return users.stream().anyMatch(user -> user.login().equals(login));
  }

  boolean hasUserOf(String account) {
    return users.stream().anyMatch(user -> user.login().startsWith(account + ":"));
  }

  boolean hasKey(String id) {
    return keys.stream().anyMatch(key -> key.id().equals(id));
  }
}
