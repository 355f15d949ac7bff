package org.martlet.common.http.server;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.ReferenceCountUtil;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.martlet.common.http.server.TlsTrial.Reach;
import org.martlet.common.http.wire.TlsLibrary;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.ServerTlsConfig;
import org.martlet.common.tls.TlsFiles;
import org.martlet.common.tls.TlsProblem;

/// A certificate that the TLS library has taken, and who can connect with it.
record ServedCertificate(TlsFiles files, ServerIdentity identity, SslContext context, Reach reach) {
  /// For a server that starts. If it serves plain HTTP, too, it starts even with a certificate
  /// that is good for nobody.
  static ServedCertificate first(ServerTlsConfig config, Instant now) throws TlsProblem {
    ServedCertificate read = read(config, now);
    return config.servesPlain() ? read : read.ifUsable();
  }

  /// For a server that has a certificate already.
  static ServedCertificate next(ServerTlsConfig config, Instant now) throws TlsProblem {
    return read(config, now).ifUsable();
  }

  private static ServedCertificate read(ServerTlsConfig config, Instant now) throws TlsProblem {
    TlsFiles files = config.files().orElseThrow();
    ServerIdentity identity = ServerIdentity.read(files, now);
    SslContext context;
    try {
      context =
          TlsLibrary.prepare(
                  SslContextBuilder.forServer(identity.key(), identity.chain()),
                  config.minVersion())
              .build();
    } catch (SSLException | IllegalArgumentException e) {
      throw new TlsProblem(
          files.certificate(), identity.keyKind().unusable() + " (" + e.getMessage() + ")", e);
    }
    // The library can sign with Ed25519, but browsers and the cluster would be locked out.
    Reach reach = identity.keyKind().isEdwards() ? Reach.NOBODY : TlsTrial.of(context);
    boolean refusedByChecks = reach == Reach.ALL && !identity.isForServers();
    return new ServedCertificate(files, identity, context, refusedByChecks ? Reach.SOME : reach);
  }

  private ServedCertificate ifUsable() throws TlsProblem {
    if (reach == Reach.NOBODY) {
      release();
      throw new TlsProblem(files.certificate(), fault());
    }
    return this;
  }

  /// For the operator, unless all clients can connect.
  Optional<String> warning() {
    return reach == Reach.ALL
        ? Optional.empty()
        : Optional.of(files.certificate() + ": " + fault());
  }

  private String fault() {
    if (reach == Reach.NOBODY) {
      return identity.keyKind().unusable();
    }
    return identity.isForServers()
        ? identity.keyKind().notForAll()
        : "clients that check the certificate refuse it, because it is not for servers: get one"
            + " whose extendedKeyUsage has serverAuth";
  }

  void release() {
    ReferenceCountUtil.release(context);
  }
}
