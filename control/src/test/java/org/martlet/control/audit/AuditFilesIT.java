package org.martlet.control.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.audit.AuditEntry.Kind;

class AuditFilesIT {
  @TempDir Path root;

  private void write(Kind kind, String line) throws IOException {
    new AuditFiles(root.resolve("audit"), 8, 2).write(kind, (line + "\n").getBytes(UTF_8));
  }

  private Path file(String name) {
    return root.resolve("audit").resolve(name);
  }

  @Test
  void eachKindRotatesByItselfAndOnlyTheOwnerReadsIt() throws IOException {
    write(Kind.CHANGE, "kept");
    for (int i = 100; i < 109; i++) {
      write(Kind.REFUSAL, "" + i);
    }

    assertThat(file("changes.log")).hasContent("kept");
    assertThat(file("refusals.log")).hasContent("108");
    assertThat(file("refusals.log.1")).hasContent("106\n107");
    assertThat(file("refusals.log.2")).hasContent("104\n105");
    assertThat(file("refusals.log.3")).doesNotExist();
    assertThat(Files.getPosixFilePermissions(file("refusals.log")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aFileThatWasMovedAwayBeginsAgain() throws IOException {
    write(Kind.LOGIN, "a");
    Files.move(file("logins.log"), file("old"));
    write(Kind.LOGIN, "b");

    assertThat(file("logins.log")).hasContent("b");
  }

  @Test
  void aTornLineDoesNotSpoilTheNext() throws IOException {
    write(Kind.OBJECT, "a");
    Files.writeString(file("objects.log"), "{", StandardOpenOption.APPEND);
    write(Kind.OBJECT, "b");

    assertThat(file("objects.log")).hasContent("a\n{\nb");
  }

  @Test
  void theDirectoryOfADiskThatIsGoneIsNotMadeAgain() {
    Path gone = root.resolve("disk/audit");

    assertThatThrownBy(() -> new AuditFiles(gone, 8, 2).write(Kind.CHANGE, new byte[1]))
        .isInstanceOf(IOException.class);
    assertThat(AuditConfig.DEFAULT.orIn(gone).problem().orElseThrow()).contains(gone.toString());
    assertThat(AuditConfig.DEFAULT.orIn(root.resolve("new")).problem()).isEmpty();
  }
}
