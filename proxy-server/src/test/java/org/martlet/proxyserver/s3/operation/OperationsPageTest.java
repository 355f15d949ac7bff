package org.martlet.proxyserver.s3.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The table in `docs/reference/s3-operations.md` is generated from [S3Operation].
class OperationsPageTest {
  private static final Path PAGE = Path.of("../docs/reference/s3-operations.md");
  private static final String HEAD =
      "| Operation | Request | Action in policies | With `versionId` |\n| --- | --- | --- | --- |\n";
  private static final Pattern TABLE = Pattern.compile(Pattern.quote(HEAD) + "(\\|.*\n)*");

  @Test
  void thePageListsAllOperations() throws IOException {
    StringBuilder table = new StringBuilder(HEAD);
    for (S3Operation operation : S3Operation.values()) {
      table.append(row(operation));
    }
    if (Boolean.getBoolean("manual.write")) {
      Matcher old = TABLE.matcher(Files.readString(PAGE));
      Files.writeString(PAGE, old.replaceFirst(Matcher.quoteReplacement(table.toString())));
    }
    assertThat(Files.readString(PAGE))
        .as("run this test with -Dmanual.write=true to write the table")
        .contains(table + "\n");
  }

  private static String row(S3Operation operation) {
    String path =
        switch (operation.scope()) {
          case SERVICE -> "/";
          case BUCKET -> "/bucket";
          case OBJECT -> "/bucket/key";
        };
    String query = operation.subresource().isEmpty() ? "" : "?" + operation.subresource();
    String onVersion =
        operation.takes(Argument.VERSION_ID)
            ? "`" + operation.action().onVersion().text() + "` "
            : "";
    return "| %s | `%s %s` | `%s` | %s|\n"
        .formatted(
            operation.text(),
            operation.method(),
            path + query,
            operation.action().text(),
            onVersion);
  }
}
