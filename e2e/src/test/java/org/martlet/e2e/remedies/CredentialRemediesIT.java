package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.CREDENTIALS_UNREADABLE;
import static org.martlet.control.status.Problem.HOME_FILE_DAMAGED;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A machine whose secrets are damaged, or are those from before its present sealing key.
@Tag("remedies")
class CredentialRemediesIT extends RemedyCase {
  private static final String KEY = "sealing_key = 'the-key-that-the-backup-does-not-have'\n";
  private static final String OLD = "other_sealing_key = $1\n";

  private MountedMachine machine;

  @Override
  void setUp() throws IOException {
    machine = site.newMachine(1);
    machine.serve(Map.of());
    site.storeFirstObjects();
  }

  @Test
  @Cures(HOME_FILE_DAMAGED)
  void filesWithoutASoundCopyComeFromTheBackup() throws IOException {
    Path backup = machine.root().resolve("backup");
    machine.paste("martlet cluster backup " + backup);
    List<String> names = List.of("etc/object-server.toml", "keys/master-keys", "etc/cluster.toml");
    String keys = Files.readString(machine.home().resolve("keys/master-keys"));
    machine.stop();
    for (String name : names) {
      rotEveryCopy(name);
    }
    machine.start();

    site.await(HOME_FILE_DAMAGED)
        .says(names.toArray(String[]::new))
        .says("stop the server", "move these files out", "martlet cluster restore BACKUP");
    machine.stop();
    for (String name : names) {
      Files.move(machine.home().resolve(name), machine.root().resolve(Path.of(name).getFileName()));
    }
    machine.paste("martlet cluster restore %s %s".formatted(backup, machine.diskOptions()));
    machine.start();

    assertThat(machine.home().resolve("keys/master-keys")).hasContent(keys);
  }

  /// Changes a letter of the first comment, so that the server still starts.
  private void rotEveryCopy(String name) throws IOException {
    for (Path copy : copiesOf(name)) {
      FileTime time = Files.getLastModifiedTime(copy);
      Files.writeString(copy, Files.readString(copy).replaceFirst("(#.*?)e", "$1d"));
      Files.setLastModifiedTime(copy, time);
    }
  }

  private List<Path> copiesOf(String name) {
    return Stream.of(
            machine.disk(1).directory().resolve("martlet-home"),
            machine.home().resolve("spare"),
            machine.home())
        .map(place -> place.resolve(name))
        .filter(Files::exists)
        .toList();
  }

  @Test
  @Cures(CREDENTIALS_UNREADABLE)
  void whatNoSealingKeyOpensIsNamedUntilTheKeyIsBack() throws IOException {
    String backedUp =
        machine.edit(
            "cluster.toml", text -> text.replaceFirst("digest_key = (.*)\n", "$0" + KEY + OLD));
    machine.restart();
    machine.paste(
        "martlet users create team:ann --owner && martlet keys create team:ann"
            + " && martlet policies attach readonly --user team:ann");
    Path secret = Files.writeString(machine.root().resolve("secret"), MountedMachine.SECRET);
    machine.paste(
        "martlet remote add old %1$s --access-key %2$s --secret-file %3$s && martlet realm add world here=%1$s/v1 --allow-http --secret-file %3$s"
            .formatted(machine.url(), MountedMachine.ACCESS_KEY, secret));

    machine.edit("cluster.toml", text -> backedUp);
    machine.restart();

    site.await(CREDENTIALS_UNREADABLE)
        .says("the access keys ", "the users team:ann", "accounts team", "replaced/")
        .says("the remotes old", "the realms ");
    assertThat(machine.paste("martlet remote list")).contains("cannot be unsealed");
    assertThat(machine.paste("martlet realm list")).contains("cannot be unsealed");
    assertThat(machine.paste("martlet keys list team:ann")).contains("no sealing key opens it");
    assertThat(machine.paste("cat %s/*".formatted(machine.home().resolve("replaced"))))
        .contains(KEY.strip());
    machine.edit(
        "cluster.toml", text -> text.replace("digest_key =", "other_" + KEY + "digest_key ="));
    machine.restart();
  }
}
