package org.martlet.launcher.up;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.martlet.common.erasure.Scheme;
import org.martlet.common.model.ByteSize;
import org.martlet.common.protocol.StoragePolicy;
import org.martlet.control.machine.KeyFileAdvice;
import org.martlet.proxyserver.auth.TempAuthUser;

/// The text that `up` prints when it serves.
final class Banner {
  private Banner() {}

  /// @param url `http://host:port` of the proxy, for clients on this machine
  /// @param console the web console's URL
  /// @param trusted the certificate that clients must trust, if the proxy uses TLS
  /// @param users the lines to paste are left out if they lack the sample user
  static String of(
      String url,
      String console,
      Optional<Path> trusted,
      List<TempAuthUser> users,
      DataDirectory.Identity identity,
      Path data,
      Path log,
      Optional<Path> keyFile) {
    String auth = url + "/auth/v1.0";
    String head =
        """
        Martlet is ready: %1$s  (%2$s, %3$s; data in %4$s)

          console   %12$s, in a browser
        """;
    String samples =
        """
      account   %1$s/v1/AUTH_test
      user      test:tester
      key       testing
      S3        %1$s, with user and key as access key and secret key
      for mc    access key test:tester2, secret key testing2: the same account; mc needs 8 characters
      log       %5$s%14$s%7$s

    Lines to paste:

      curl%8$s -i -H 'X-Auth-User: test:tester' -H 'X-Auth-Key: testing' %6$s
      swift%9$s -A %6$s -U test:tester -K testing stat
      rclone%10$s --swift-auth %6$s --swift-user test:tester --swift-key testing lsd :swift:
      AWS_ACCESS_KEY_ID=test:tester AWS_SECRET_ACCESS_KEY=testing aws%11$s --endpoint-url %1$s s3 ls
      rclone%10$s --s3-provider Other --s3-endpoint %1$s --s3-access-key-id test:tester --s3-secret-access-key testing lsd :s3:
      mc alias set martlet %1$s test:tester2 testing2
    """;
    String own =
        """
          S3        %1$s, with account:user and the user's key
          Swift     %6$s
          users     %13$s
          log       %5$s%14$s%7$s
        """;
    return (head
            + identity.erasure().map(Banner::policies).orElse("")
            + (users.stream().anyMatch(Banner::isSample) ? samples : own)
            + "\nCtrl-C drains and stops; the data stays.\n")
        .formatted(
            url,
            count(identity.devices(), "device"),
            count(identity.replicas(), "replica"),
            data,
            log,
            auth,
            trusted
                .map(file -> "\n  trust     " + file + ", the certificate that clients must trust")
                .orElse(""),
            option("--cacert", trusted),
            option("--os-cacert", trusted),
            option("--ca-cert", trusted),
            option("--ca-bundle", trusted),
            console,
            users.isEmpty()
                ? "none in the configuration"
                : users.stream().map(Banner::login).collect(Collectors.joining(", ")),
            keyFile
                .map(file -> "\n  key file  " + KeyFileAdvice.about(file, List.of()))
                .orElse(""));
  }

  private static String policies(Scheme scheme) {
    return """
      policies  erasure (the default): %s erasure coding from %s on; storage class STANDARD_IA
                replicated: whole replicas; storage class REPLICATED
    """
        .formatted(scheme, new ByteSize(StoragePolicy.usualReplicateBelow(Optional.of(scheme))));
  }

  private static boolean isSample(TempAuthUser user) {
    return login(user).equals("test:tester") && user.key().equals("testing");
  }

  private static String login(TempAuthUser user) {
    return user.account() + ":" + user.user();
  }

  private static String option(String name, Optional<Path> file) {
    return file.map(path -> " " + name + " " + path).orElse("");
  }

  private static String count(int n, String what) {
    return n + " " + what + (n == 1 ? "" : "s");
  }
}
