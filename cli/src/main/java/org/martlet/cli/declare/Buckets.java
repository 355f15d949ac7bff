package org.martlet.cli.declare;

import java.util.ArrayList;
import java.util.List;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.BucketName;

/// Finds and creates buckets.
public final class Buckets {
  private Buckets() {}

  /// Creates those of an account's buckets that are missing.
  ///
  /// @param account as before the colon of a login
  /// @return the names that other accounts have taken
  public static List<String> ensure(UserApi api, String account, List<String> names)
      throws Refused {
    Account owner = new Account(api, account);
    List<String> taken = new ArrayList<>();
    for (String name : names) {
      try {
        if (!BucketName.isValid(name)) {
          throw new Refused(400, BucketName.RULE);
        }
        if (isMissing(owner, name)) {
          create(owner, name, new Headers());
        }
      } catch (Refused e) {
        if (e.status() != 409 || !isMissing(owner, name) || !isTaken(owner, name)) {
          throw new Refused(e.status(), "bucket " + name + ": " + e.getMessage());
        }
        taken.add(name);
      }
    }
    return taken;
  }

  private static boolean isMissing(Account account, String name) throws Refused {
    Answer head = account.swift("HEAD", "/" + name, new Headers());
    // A closed bucket answers 503 until an operator reopens it, but its account lists it.
    return !(head.statusCode() == 503 && isListed(account, name)) && !exists(head);
  }

  private static boolean isListed(Account account, String name) throws Refused {
    String first = "?format=plain&limit=1&prefix=" + name;
    return UserApi.body(account.swift("GET", first, new Headers())).strip().equals(name);
  }

  /// Whether the name of a bucket that the account lacks leads to another account.
  static boolean isTaken(Account account, String name) throws Refused {
    int status = account.s3(new Call("HEAD", "/" + name)).statusCode();
    return status == 200 || status == 403;
  }

  /// @param head from Swift's API: in that of S3, the name may lead to another account's bucket
  static boolean exists(Answer head) throws Refused {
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
