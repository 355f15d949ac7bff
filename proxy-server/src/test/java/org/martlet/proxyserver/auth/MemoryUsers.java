package org.martlet.proxyserver.auth;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.martlet.storageservice.container.Failure;
import org.martlet.storageservice.rights.OwnUsers;

/// Stored users in memory, whose marks are their keys, backwards.
public final class MemoryUsers implements ClusterUsers {
  private final Map<String, Found> users = new ConcurrentHashMap<>();

  /// Whether nobody answers.
  public volatile boolean isDown;

  /// Runs while a key is compared.
  public volatile Runnable onCheck = () -> {};

  /// How many keys were compared.
  public volatile int checks;

  public void add(String login, String key, String... groups) {
    users.put(login, new Found(login, List.of(groups), mark(key), false, false));
  }

  public void remove(String login) {
    users.remove(login);
  }

  private static String mark(String key) {
    return new StringBuilder(key).reverse().toString();
  }

  @Override
  public Optional<Found> find(String login) {
    if (isDown) {
      throw Failure.unavailable("a fault of the test");
    }
    return Optional.ofNullable(users.get(login));
  }

  @Override
  public Optional<Found> latest(String login) {
    return find(login);
  }

  @Override
  public List<String> firstTwoAccounts() {
    return users.keySet().stream().map(OwnUsers::tenantOf).distinct().limit(2).toList();
  }

  @Override
  public boolean hasAccount(String account) {
    return users.keySet().stream().anyMatch(login -> login.startsWith(account + ":"));
  }

  @Override
  public boolean mayHaveGroup(String group) {
    return users.values().stream().anyMatch(user -> user.groups().contains(group));
  }

  @Override
  public Optional<Found> check(String login, String key) {
    checks++;
    onCheck.run();
    return find(login).filter(user -> user.mark().equals(mark(key)));
  }
}
