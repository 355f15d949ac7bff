package org.martlet.cli.encryption;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.martlet.cli.user.UserApi;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import tools.jackson.databind.JsonNode;

/// The wrapped scope keys of a cluster, for `martlet cluster backup`.
///
/// @param documents as `martlet encryption restore` reads them
/// @param lack why there are not all; empty if there are
public record ScopeKeyBackup(List<JsonNode> documents, Optional<String> lack) {
  /// Asks a proxy, with the cluster's secret.
  public static ScopeKeyBackup of(Path clusterFile) {
    try (UserApi proxy = UserApi.asCluster(clusterFile)) {
      List<ListedKey> keys = new ScopeKeyApi(proxy).keys(EncryptionRequests.BACKUP);
      return new ScopeKeyBackup(
          keys.stream()
              .filter(key -> key.problem().isEmpty())
              .map(key -> Objects.requireNonNull(key.document()))
              .toList(),
          keys.stream().flatMap(key -> key.problem().stream()).findFirst());
    } catch (UserApi.Refused | UserMistake e) {
      return new ScopeKeyBackup(
          List.of(),
          Optional.of(String.valueOf(e.getMessage()))
              .filter(why -> !why.contains(EncryptionRequests.OFF)));
    }
  }
}
