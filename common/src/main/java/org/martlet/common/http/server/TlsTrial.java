package org.martlet.common.http.server;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.martlet.common.http.wire.TlsLibrary;

/// Tries handshakes with a server's certificate, in memory. The TLS library takes keys with which
/// it cannot sign, and says so only to clients.
final class TlsTrial {
  /// More than a flight of a handshake, with the longest chain that clients accept.
  private static final int FLIGHT_BYTES = 128 * 1024;

  /// A handshake takes two or three, and one more for each record and each task.
  private static final int MAX_ROUNDS = 64;

  /// Who can connect.
  enum Reach {
    ALL,
    /// Not clients with BoringSSL, such as Chrome and the servers of the cluster.
    SOME,
    NOBODY
  }

  private TlsTrial() {}

  static Reach of(SslContext server) {
    if (connects(TlsLibrary.prepare(client(), "1.2"), server)) {
      return Reach.ALL;
    }
    return connects(client().sslProvider(SslProvider.JDK), server) ? Reach.SOME : Reach.NOBODY;
  }

  /// Who has signed the certificate does not matter here.
  private static SslContextBuilder client() {
    return SslContextBuilder.forClient()
        .trustManager(InsecureTrustManagerFactory.INSTANCE)
        .endpointIdentificationAlgorithm(null);
  }

  private static boolean connects(SslContextBuilder builder, SslContext server) {
    try {
      SslContext client = builder.build();
      SSLEngine asking = client.newEngine(UnpooledByteBufAllocator.DEFAULT);
      SSLEngine answering = server.newEngine(UnpooledByteBufAllocator.DEFAULT);
      try {
        return shakeHands(asking, answering);
      } finally {
        ReferenceCountUtil.release(asking);
        ReferenceCountUtil.release(answering);
        ReferenceCountUtil.release(client);
      }
    } catch (SSLException e) {
      return false;
    }
  }

  private static boolean shakeHands(SSLEngine client, SSLEngine server) throws SSLException {
    ByteBuffer up = ByteBuffer.allocate(FLIGHT_BYTES);
    ByteBuffer down = ByteBuffer.allocate(FLIGHT_BYTES);
    ByteBuffer plain = ByteBuffer.allocate(FLIGHT_BYTES);
    client.beginHandshake();
    server.beginHandshake();
    for (int round = 0; round < MAX_ROUNDS; round++) {
      step(client, down, up, plain);
      step(server, up, down, plain);
      if (client.isOutboundDone() || server.isOutboundDone()) {
        return false;
      }
      if (isDone(client) && isDone(server)) {
        return true;
      }
    }
    return false;
  }

  private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plain)
      throws SSLException {
    engine.unwrap(in.flip(), plain);
    in.compact();
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
    engine.wrap(ByteBuffer.allocate(0), out);
  }

  private static boolean isDone(SSLEngine engine) {
    return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
  }
}
