package org.martlet.proxyserver.usage;

import java.util.List;
import java.util.function.Supplier;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.cluster.AccountNames;
import org.martlet.proxyserver.admin.Route;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.proxyserver.swift.Constraints;

/// Checks the names of accounts and buckets that a request gives.
///
/// @param prefixes those of accounts in storage URLs; a request may leave out the first
public record GivenNames(Supplier<List<String>> prefixes, Constraints constraints) {
  public String account(String name) {
    ObjectPath path = ObjectPath.account(new AccountNames(prefixes.get()).stored(checked(name)));
    constraints.checkNames(path);
    return path.account();
  }

  public ObjectPath bucket(String account, String name) {
    ObjectPath path = ObjectPath.container(account(account), checked(name));
    constraints.checkNames(path);
    return path;
  }

  private static String checked(String name) {
    if (name.isEmpty()) {
      throw ApiException.badRequest("The name of an account or a bucket is empty.");
    }
    if (name.contains("/") || name.contains("\0")) {
      throw ApiException.badRequest("No account or bucket has a slash or a NUL in its name.");
    }
    return name;
  }

  /// Gives a route its own code for an account or a bucket that does not exist.
  static Route<?, ?, ?> missingAs(ApiCode code, Route<?, ?, ?> route) {
    return route.failing(
        failure ->
            switch (failure.kind()) {
              case MISSING, GONE -> new ApiException(code, code.meaning());
              default -> throw failure;
            });
  }
}
