package org.martlet.cli.user;

import java.io.PrintWriter;
import org.martlet.proxyserver.auth.keys.KeyPair;

/// Prints the variables of S3 clients in a form that a shell can evaluate.
final class Exports {
  private Exports() {}

  static void key(KeyPair key, PrintWriter out) {
    export("AWS_ACCESS_KEY_ID", key.id(), out);
    export("AWS_SECRET_ACCESS_KEY", key.secret(), out);
  }

  static void endpoint(ProxyAddress proxy, PrintWriter out) {
    export("AWS_ENDPOINT_URL", proxy.url().toString(), out);
    export("AWS_DEFAULT_REGION", "us-east-1", out);
    proxy
        .authority()
        .filter(file -> proxy.url().getScheme().equals("https"))
        .ifPresent(file -> export("AWS_CA_BUNDLE", file.toAbsolutePath().toString(), out));
  }

  private static void export(String name, String value, PrintWriter out) {
    boolean isPlain = value.matches("[A-Za-z0-9_./:@+-]+");
    out.println(
        "export " + name + "=" + (isPlain ? value : "'" + value.replace("'", "'\\''") + "'"));
  }
}
