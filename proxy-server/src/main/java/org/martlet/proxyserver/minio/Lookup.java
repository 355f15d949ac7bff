package org.martlet.proxyserver.minio;

import java.util.Optional;
import org.martlet.proxyserver.auth.keys.AccessKey;
import org.martlet.proxyserver.auth.manage.Administration;
import org.martlet.proxyserver.auth.manage.Manager;
import org.martlet.proxyserver.auth.manage.UserAdministration;
import org.martlet.proxyserver.front.ApiCode;
import org.martlet.proxyserver.front.ApiException;
import org.martlet.storageservice.container.Failure;

/// Asks for what may be missing.
final class Lookup {
  private Lookup() {}

  static Optional<UserAdministration.User> user(Administration admin, Manager manager, String login)
      throws InterruptedException {
    return unless(ApiCode.NO_SUCH_USER, () -> admin.users().get(manager, login));
  }

  static Optional<AccessKey> key(Administration admin, Manager manager, String id)
      throws InterruptedException {
    return unless(ApiCode.NO_SUCH_KEY, () -> admin.keys().get(manager, id).key());
  }

  private static <T> Optional<T> unless(ApiCode missing, Failure.Blocking<T> question)
      throws InterruptedException {
    try {
      return Optional.of(question.get());
    } catch (ApiException problem) {
      if (problem.code() != missing) {
        throw problem;
      }
      return Optional.empty();
    }
  }
}
