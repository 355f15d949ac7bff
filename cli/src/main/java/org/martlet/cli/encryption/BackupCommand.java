package org.martlet.cli.encryption;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.martlet.cli.user.UserApi;
import org.martlet.common.runtime.Failures;
import org.martlet.control.operator.UserMistake;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `martlet encryption backup`.
@Command(
    name = "backup",
    description = {
      "Save the wrapped scope keys in a file.",
      "It has no master key: back those up separately."
    })
final class BackupCommand extends ScopeKeyCommand {
  /// The only field of the file.
  static final String FIELD = "scope_keys";

  @Parameters(paramLabel = "FILE", description = "A new file, or - for standard output.")
  private String file = "";

  @Override
  void run(ScopeKeyApi api, PrintWriter out) throws UserApi.Refused {
    List<ListedKey> keys = api.keys(EncryptionRequests.BACKUP);
    Predicate<ListedKey> isRead = key -> key.problem().isEmpty();
    String text =
        keys.stream()
            .filter(isRead)
            .map(key -> Objects.requireNonNull(key.document()).toString())
            .collect(Collectors.joining(",\n", "{\"" + FIELD + "\":[\n", "\n]}\n"));
    if (file.equals("-")) {
      out.print(text);
      if (out.checkError() || System.out.checkError()) {
        throw new UserMistake("the backup could not be written to standard output");
      }
    } else {
      write(text);
      say(out, "saved " + count(keys, isRead) + " in " + file);
    }
    requireNoProblem(keys, List.of(), "the backup lacks these keys: keep the earlier backups");
  }

  private void write(String text) {
    try {
      Path made =
          Files.createFile(
              Path.of(file),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(made, text, StandardOpenOption.SYNC);
      try (FileChannel directory = FileChannel.open(made.toAbsolutePath().resolveSibling("."))) {
        directory.force(true);
      }
    } catch (FileAlreadyExistsException e) {
      throw new UserMistake(
          file + " exists, and may have keys that the cluster has lost: name a new file", e);
    } catch (IOException e) {
      throw new UserMistake(file + ": " + Failures.reason(e), e);
    }
  }
}
