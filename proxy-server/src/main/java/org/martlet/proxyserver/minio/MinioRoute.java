package org.martlet.proxyserver.minio;

import org.martlet.common.http.Response;

/// One request of the API.
///
/// @param line the method, and the path behind the API's version: `PUT add-user`
record MinioRoute(String line, Audience audience, Handler handler) {
  /// Who gets as far as the handler, and so can have a key derived.
  enum Audience {
    /// Those who manage the account.
    MANAGERS,
    /// Also its other users, for what is their own.
    USERS
  }

  interface Handler {
    Response answer(MinioCall call) throws InterruptedException;
  }

  static MinioRoute forManagers(String line, Handler handler) {
    return new MinioRoute(line, Audience.MANAGERS, handler);
  }

  static MinioRoute forUsers(String line, Handler handler) {
    return new MinioRoute(line, Audience.USERS, handler);
  }
}
