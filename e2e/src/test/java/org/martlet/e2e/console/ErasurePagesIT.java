package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.Encrypted;

/// What the pages show in a cluster with erasure coding: policies, storage classes and fragments.
@Tag("browser")
@Encrypted
class ErasurePagesIT extends BucketCase {
  @Test
  void filesMoveByAChangeOfThePolicyAndByARule() throws Exception {
    create("settings-storage", "X-Storage-Policy", "replicated");
    client.put("/settings-storage/a", new byte[300_000]);
    client.put("/settings-storage/b", new byte[1], "X-Object-Storage-Class", "STANDARD_IA");
    visit();
    // The real move is over too soon to be seen.
    browser.run(
        """
        const real = window.fetch, state = 'x-storage-policy-change';
        window.fetch = async (url, options) => {
          const response = await real(url, options);
          if (!response.headers.has(state) || window.hasMoved) return response;
          return new Response(response.status === 204 ? null : response.body, { headers: {
            ...Object.fromEntries(response.headers),
            [state]: 'moving', [state + '-done']: 1, [state + '-left']: 3, [state + '-failed']: 2 } });
        };""");
    Keyboard storage = unfold("Storage policy");
    storage.choose("Policy", "erasure");
    saveDespite(storage, "earlier versions to erasure");
    assertThat(header("X-Storage-Policy")).isEqualTo("erasure");
    awaitIn(
        storage, "Files are moving: 1 version done, 3 versions left. 2 versions could not move");
    browser.await("document.querySelector('.setting .meter b').style.width === '25%'");
    look("bucket-moving");
    browser.run("window.hasMoved = true");

    Keyboard rules = unfold("Lifecycle rules");
    rules.press("Add rule");
    rules.press("Add transition");
    rules.fill("After days", "30");
    rules.choose("To storage class", "STANDARD_IA");
    rules.press("Show what would be removed");
    awaitIn(rules, "To STANDARD_IA later: 1 file");
    save(rules);
    awaitIn(rules, "moves them to STANDARD_IA 30 days after");
    assertThat(stored("lifecycle"))
        .contains("<Transition><Days>30</Days><StorageClass>STANDARD_IA<");
    awaitIn(storage, "The last change is complete.");
    look("bucket-storage");
  }

  @Test
  void aFileShowsItsStorageClass() throws IOException {
    client.createContainer("file-class");
    client.put("/file-class/a", new byte[1], "X-Object-Storage-Class", "STANDARD_IA");
    asTester("#/files/file-class/?o=a");
    browser.awaitText("STANDARD_IA");
  }

  @Test
  void operatorsSeeWhichDisksHaveTheFragmentsOfAFile() throws Exception {
    client.createContainer("fragments");
    client.put("/fragments/a", new byte[300_000]);
    asOperator("#/cluster/where?p=/AUTH_" + tenant.account() + "/fragments/a");
    browser.awaitText("Its record and all fragments of its body are in place and sound.");
    browser.awaitText("3, sound");
    look("where-fragments");
  }

  @Test
  void healthSaysWhatFurtherFailuresCostCodedBodies() {
    asOperator("#/cluster/");
    browser.awaitText("Erasure coding 2+2, policy erasure");
    browser.awaitText("readable, no fragment to spare");
    look("erasure-coding");
  }
}
