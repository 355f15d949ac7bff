package org.martlet.keymanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class FakeKmipIT extends KmipContract {
  @Override
  TestKmip start() throws Exception {
    return new FakeKmip(files);
  }

  private String before(ServerSocket first) {
    return server.table().replace("['", "['127.0.0.1:" + first.getLocalPort() + "', '");
  }

  @Test
  void goesOnToTheNextServerAndStaysThere() throws Exception {
    try (ServerSocket broken = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
      KeyManager client = open(before(broken));
      FutureTask<String> wrapped = new FutureTask<>(() -> client.wrap(key, SECRET));
      Thread.ofVirtual().start(wrapped);
      broken.accept().close();
      assertThat(client.unwrap(key, wrapped.get())).isEqualTo(SECRET);
      broken.setSoTimeout(1);
      assertThatThrownBy(broken::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void aCallThatIsGivenUpLetsGoOfASilentServer() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"))) {
      KeyManager client = open(before(silent));
      Thread caller = Thread.ofVirtual().start(new FutureTask<>(() -> client.wrap(key, SECRET)));
      try (Socket connection = silent.accept()) {
        connection.setSoTimeout(30_000);
        caller.interrupt();
        assertThatCode(connection.getInputStream()::readAllBytes).doesNotThrowAnyException();
      }
    }
  }
}
