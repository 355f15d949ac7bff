package org.martlet.keymanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.keymanager.KeyManagerException.Kind;

@Tag("key-managers")
class RealVaultIT extends VaultContract<RealVault> {
  @Override
  RealVault start() throws IOException {
    return new RealVault(files);
  }

  @Test
  void refusesAKeyWithWhichAnybodyCouldWrap() throws Exception {
    server.post("transit/keys/public", Map.of("type", "rsa-2048"));
    assertThat(fails(Kind.NO_KEY, () -> manager.wrap("public", SECRET))).contains("aes256-gcm96");
  }

  @Test
  void refusesAServerOfAnUnknownAuthority() throws Exception {
    KeyManager client = open(server.table().replaceFirst("ca = .*", ""));
    assertThat(fails(Kind.UNAVAILABLE, () -> client.wrap(key, SECRET))).contains("certif");
  }

  /// Vault is real. The API server that it asks about the pod's token is a double.
  @Test
  void logsInAsAPodOfKubernetes() throws Exception {
    Map<String, ?> pod = Map.of("username", "system:serviceaccount:storage:martlet", "uid", "1");
    Map<String, ?> review =
        Map.of("status", Map.of("authenticated", true, "user", pod, "audiences", List.of("vault")));
    String claims =
        """
        {"aud": ["vault"], "exp": 4102444800, "iat": 1, "nbf": 1, "kubernetes.io":
          {"namespace": "storage", "serviceaccount": {"name": "martlet", "uid": "1"}}}""";
    String jwt =
        Stream.of("{\"alg\":\"RS256\"}", claims, "signature")
            .map(
                part ->
                    Base64.getUrlEncoder().withoutPadding().encodeToString(part.getBytes(UTF_8)))
            .collect(Collectors.joining("."));
    try (JsonServer api = new JsonServer((exchange, body) -> new JsonServer.Reply(200, review))) {
      server.post("sys/auth/kubernetes", Map.of("type", "kubernetes"));
      server.post(
          "auth/kubernetes/config",
          Map.of("kubernetes_host", api.url(), "disable_local_ca_jwt", true));
      server.post(
          "auth/kubernetes/role/proxy",
          Map.of(
              "bound_service_account_names",
              "martlet",
              "bound_service_account_namespaces",
              "storage",
              "audience",
              "vault",
              "token_policies",
              "martlet"));
      Path file = Files.writeString(files.resolve("jwt"), jwt);
      assertWorks(open(server.address() + "role = 'proxy'\njwt_file = '" + file + "'"));
    }
  }
}
