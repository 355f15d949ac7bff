package org.martlet.cli.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.martlet.cli.user.GivenFile;
import org.martlet.cli.user.UserApi;
import org.martlet.common.json.Json;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Restore;
import org.martlet.storageservice.keystore.KeyDocument;
import org.martlet.storageservice.keystore.KeyProblem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// `martlet encryption restore`.
@Command(
    name = "restore",
    description = {
      "Bring back scope keys that are missing or damaged from a backup.",
      "A key is stored only if it can be unwrapped. Keys that work stay as they are."
    })
final class RestoreCommand extends ScopeKeyCommand {
  private static final int MAX_BYTES = 128 << 20;

  @Parameters(paramLabel = "FILE", description = "From 'backup', or - for standard input.")
  private String file = "";

  @Option(
      names = "--erased",
      paramLabel = "ACCOUNT",
      description = "Also undo the erasure of this account.")
  private @Nullable String erased;

  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    List<ListedKey> keys = new ArrayList<>();
    for (KeyDocument saved : read()) {
      boolean undoes = saved.scope().account().equals(erased);
      keys.addAll(api.change(EncryptionRequests.RESTORE, new Restore(undoes, saved.json())));
    }
    say(
        out,
        "restored " + count(keys, key -> key.changed() && !key.wasErased()) + " of " + keys.size());
    if (keys.stream().anyMatch(ListedKey::wasErased)) {
      say(out, "still erased: " + count(keys, ListedKey::wasErased));
    }
    requireNoProblem(keys, List.of(), "not all keys are restored");
  }

  private List<KeyDocument> read() {
    String name = GivenFile.name(file);
    String wrong = name + " is cut off, or was not written by 'martlet encryption backup'";
    try {
      JsonNode listed =
          Json.MAPPER.readTree(GivenFile.text(file, name, MAX_BYTES)).path(BackupCommand.FIELD);
      if (!listed.isArray()) {
        throw new UserMistake(wrong);
      }
      List<KeyDocument> keys = new ArrayList<>();
      for (JsonNode key : listed) {
        keys.add(KeyDocument.parse("key " + (keys.size() + 1), key.toString().getBytes(UTF_8)));
      }
      return keys;
    } catch (JacksonException e) {
      // The parser's words would quote the file, which may be the one with the master keys.
      throw new UserMistake(wrong);
    } catch (KeyProblem problem) {
      throw new UserMistake(name + ": " + problem.text(), problem);
    }
  }
}
