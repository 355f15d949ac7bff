package org.martlet.launcher.membership;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.martlet.common.http.Endpoint;
import org.martlet.control.admission.JoinSecret;
import org.martlet.control.operator.Pause;

/// Tells a machine that is new from one that is only silent. A machine that waits to join has no
/// certificate, so it answers a random challenge at its storage port with an HMAC.
record NewMachineProbe(JoinSecret secret) {
  private static final int CHALLENGE_BYTES = 32;
  private static final int TIMEOUT_MILLIS = 2000;

  /// Whether the machine answers now that it belongs to no cluster, and holds no data.
  boolean isNew(Endpoint other) {
    byte[] challenge = new byte[CHALLENGE_BYTES];
    new SecureRandom().nextBytes(challenge);
    byte[] proof = secret.proofOfBeingNew(challenge);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(other.host(), other.port()), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(challenge);
      return MessageDigest.isEqual(proof, socket.getInputStream().readNBytes(proof.length));
    } catch (IOException silent) {
      return false;
    }
  }

  /// Answers for a while that this machine is new. The port is free again afterwards.
  void answerFor(Duration time, Endpoint own) throws IOException {
    try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
        ServerSocket server = new ServerSocket()) {
      server.setReuseAddress(true);
      server.bind(new InetSocketAddress(own.host(), own.port()));
      thread.execute(() -> answer(server));
      Pause.of(time);
    }
  }

  private void answer(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        byte[] challenge = socket.getInputStream().readNBytes(CHALLENGE_BYTES);
        socket.getOutputStream().write(secret.proofOfBeingNew(challenge));
      } catch (IOException gone) {
        // The other machine asks again.
      }
    }
  }
}
