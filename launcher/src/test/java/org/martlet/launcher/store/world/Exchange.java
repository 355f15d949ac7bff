package org.martlet.launcher.store.world;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.martlet.common.http.Endpoint;

/// One request on a connection of its own. Its body can be sent in two halves.
public final class Exchange {
  private final Socket socket = new Socket();
  private final Call call;
  private final Consumer<Answer> listener;
  private DataInputStream in;
  private int sent;
  private Answer answer;

  /// Sends the head.
  Exchange(Endpoint proxy, Call call, Consumer<Answer> listener) {
    this.call = call;
    this.listener = listener;
    StringBuilder head = new StringBuilder(call.method() + " " + call.target() + " HTTP/1.1\r\n");
    call.with("Content-Length", call.body().length)
        .with("Host", proxy.host() + ":" + proxy.port())
        .headers()
        .forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
    try {
      socket.connect(new InetSocketAddress(proxy.host(), proxy.port()));
      socket.setTcpNoDelay(true);
      socket.setSoLinger(true, 0);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      socket.getOutputStream().write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      broken(e);
    }
  }

  /// Waits for `100 Continue`, and sends half of the body.
  public Exchange half() {
    try {
      Answer first = answer == null ? read() : answer;
      if (first.status() == 100) {
        send(call.body().length / 2);
      } else {
        answer = first;
      }
    } catch (IOException e) {
      broken(e);
    }
    return this;
  }

  public Answer finish() {
    try (socket) {
      if (answer == null) {
        send(call.body().length);
        answer = read();
      }
    } catch (IOException e) {
      broken(e);
    }
    listener.accept(answer);
    return answer;
  }

  /// Hangs up.
  public void abandon() {
    broken(new EOFException("abandoned"));
    finish();
  }

  private void broken(IOException e) {
    answer = new Answer(Answer.BROKEN, Map.of(), e.toString().getBytes(StandardCharsets.UTF_8));
  }

  private void send(int until) throws IOException {
    socket.getOutputStream().write(call.body(), sent, until - sent);
    sent = until;
  }

  private Answer read() throws IOException {
    int status = Integer.parseInt(line().split(" ")[1]);
    Map<String, String> headers = new TreeMap<>();
    for (String line = line(); !line.isEmpty(); line = line()) {
      String[] field = line.split(":", 2);
      headers.put(field[0].toLowerCase(Locale.ROOT), field[1].strip());
    }
    if (call.method().equals("HEAD")) {
      return new Answer(status, headers, new byte[0]);
    }
    return new Answer(
        status,
        headers,
        headers.containsKey("transfer-encoding")
            ? chunks()
            : bytes(Integer.parseInt(headers.getOrDefault("content-length", "0"))));
  }

  private byte[] chunks() throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (int size = Integer.parseInt(line(), 16); size > 0; size = Integer.parseInt(line(), 16)) {
      body.write(bytes(size));
      line();
    }
    return body.toByteArray();
  }

  private byte[] bytes(int count) throws IOException {
    byte[] bytes = new byte[count];
    in.readFully(bytes);
    return bytes;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }
}
