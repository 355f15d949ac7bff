package org.martlet.e2e.remedies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.martlet.control.status.Problem.CREDENTIALS_UNREADABLE;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A machine that has got back the secrets from before its present sealing key.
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
  @Cures(CREDENTIALS_UNREADABLE)
  void whatNoSealingKeyOpensIsNamedUntilTheKeyIsBack() throws IOException {
    String backedUp =
        machine.edit(
            "cluster.toml", text -> text.replaceFirst("digest_key = (.*)\n", "$0" + KEY + OLD));
    machine.restart();
    machine.paste(
        "martlet users create team:ann --owner && martlet keys create team:ann"
            + " && martlet policies attach readonly --user team:ann");

    machine.edit("cluster.toml", text -> backedUp);
    machine.restart();

    site.await(CREDENTIALS_UNREADABLE)
        .says("the access keys ", "the users team:ann", "accounts team", "replaced/");
    assertThat(machine.paste("martlet keys list team:ann")).contains("no sealing key opens it");
    assertThat(machine.paste("cat %s/*".formatted(machine.home().resolve("replaced"))))
        .contains(KEY.strip());
    machine.edit(
        "cluster.toml", text -> text.replace("digest_key =", "other_" + KEY + "digest_key ="));
    machine.restart();
  }
}
