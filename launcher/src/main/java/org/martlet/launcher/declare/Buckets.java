package org.martlet.launcher.declare;

import java.net.http.HttpResponse;
import java.util.List;
import org.martlet.common.http.Headers;
import org.martlet.launcher.user.ProxyClient.Call;
import org.martlet.launcher.user.UserApi;
import org.martlet.launcher.user.UserApi.Refused;
import org.martlet.proxyserver.s3.BucketName;

/// Finds and creates buckets.
public final class Buckets {
  private Buckets() {}

  /// Creates those of an account's buckets that are missing.
  ///
  /// @param account as before the colon of a login
  public static void ensure(UserApi api, String account, List<String> names) throws Refused {
    Account owner = new Account(api, account);
    for (String name : names) {
      try {
        if (!BucketName.isValid(name)) {
          throw new Refused(400, BucketName.RULE);
        }
        if (!exists(owner.swift("HEAD", "/" + name, new Headers()))) {
          create(owner, name, new Headers());
        }
      } catch (Refused e) {
        throw new Refused(e.status(), "bucket " + name + ": " + e.getMessage());
      }
    }
  }

  /// @param head from Swift's API: in that of S3, the name may lead to another account's bucket
  static boolean exists(HttpResponse<String> head) throws Refused {
    if (head.statusCode() == 404) {
      return false;
    }
    UserApi.body(head);
    return true;
  }

  /// Only the S3 API claims the name for the account.
  static void create(Account account, String name, Headers headers) throws Refused {
    Account.body(account.s3(new Call("PUT", "/" + name, headers, "")));
  }
}
