package org.martlet.keymanager;

import static org.martlet.keymanager.Ttlv.enumeration;
import static org.martlet.keymanager.Ttlv.structure;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.martlet.common.tls.ServerIdentity;
import org.martlet.common.tls.TestAuthority;
import org.martlet.keymanager.KmipDialogue.State;

/// The operations of KMIP that Martlet uses. [KmipContract] holds it to PyKMIP. Unlike that, it
/// remembers destroyed keys, as the specification allows.
public final class FakeKmip extends TestKmip {
  private final Map<String, byte[]> keys = new ConcurrentHashMap<>();
  private final Map<String, State> states = new ConcurrentHashMap<>();
  private final SSLServerSocket listener;

  public FakeKmip(Path files) throws IOException, GeneralSecurityException {
    super(files);
    TestAuthority authority = TestAuthority.in(files, "ca");
    KeyStore clients = KeyStore.getInstance("PKCS12");
    clients.load(null, null);
    for (String name : List.of("martlet", "other")) {
      clients.setCertificateEntry(name, certificate(authority.issue(name, name).certificate()));
    }
    clients.setCertificateEntry("ca", certificate(authority.certificates()));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(clients);
    ServerIdentity own = ServerIdentity.read(authority.issue("server", "127.0.0.1"), Instant.now());
    listener =
        (SSLServerSocket)
            KmipKeys.tls(own, trust.getTrustManagers()[0])
                .getServerSocketFactory()
                .createServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    listener.setNeedClientAuth(true);
    Thread.ofPlatform().daemon().start(this::serve);
  }

  private static Certificate certificate(Path file) throws IOException, GeneralSecurityException {
    try (InputStream in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (SSLSocket socket = (SSLSocket) listener.accept()) {
        socket.setTcpNoDelay(true);
        boolean isOwner = socket.getSession().getPeerPrincipal().getName().equals("CN=martlet");
        while (true) {
          Ttlv item =
              Ttlv.read(socket.getInputStream(), KmipTag.REQUEST_MESSAGE).get(KmipTag.BATCH_ITEM);
          Ttlv result = isOwner ? result(item) : failure(KmipDialogue.PERMISSION_DENIED);
          socket.getOutputStream().write(structure(KmipTag.RESPONSE_MESSAGE, result).encoded());
        }
      } catch (IOException e) {
        // The client is done, or was refused.
      }
    }
  }

  private Ttlv result(Ttlv item) throws IOException {
    String key = item.get(KmipTag.REQUEST_PAYLOAD).get(KmipTag.UNIQUE_IDENTIFIER).asText();
    if (!keys.containsKey(key)) {
      return failure(KmipDialogue.ITEM_NOT_FOUND);
    }
    Ttlv value = structure(KmipTag.KEY_VALUE, Ttlv.bytes(KmipTag.KEY_MATERIAL, keys.get(key)));
    Ttlv payload =
        item.get(KmipTag.OPERATION).asEnumeration() == KmipDialogue.GET
            ? structure(KmipTag.SYMMETRIC_KEY, structure(KmipTag.KEY_BLOCK, value))
            : structure(
                KmipTag.ATTRIBUTE,
                Ttlv.text(KmipTag.ATTRIBUTE_NAME, "State"),
                enumeration(KmipTag.ATTRIBUTE_VALUE, states.get(key).ordinal() + 1));
    return structure(
        KmipTag.BATCH_ITEM,
        enumeration(KmipTag.RESULT_STATUS, KmipDialogue.SUCCESS),
        structure(KmipTag.RESPONSE_PAYLOAD, payload));
  }

  private static Ttlv failure(int reason) {
    return structure(
        KmipTag.BATCH_ITEM,
        enumeration(KmipTag.RESULT_STATUS, 1),
        enumeration(KmipTag.RESULT_REASON, reason));
  }

  @Override
  int port() {
    return listener.getLocalPort();
  }

  @Override
  String create(int bits) {
    String key = UUID.randomUUID().toString();
    states.put(key, State.PRE_ACTIVE);
    keys.put(key, Arrays.copyOf(KeyFile.material(), bits / 8));
    return key;
  }

  @Override
  void set(String key, State state) {
    states.put(key, state);
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
