package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/// Forms refuse or correct what can never work, and lose nothing that was typed or shown once.
@Tag("browser")
class FormsIT extends BucketCase {
  @Test
  void settingsThatCanNeverWorkAreCorrectedOrRefused() throws Exception {
    create("forms");
    visit();
    Keyboard cors = unfold("CORS");
    cors.press("Add rule");
    cors.fill("Origins", "https://a.example.com/app");
    cors.press("Save");
    awaitIn(cors, "is no origin");
    cors.fill("Origins", "https://B.example.com/\nhttps://c.example.com:443, http://*.example.org");
    save(cors);
    assertThat(stored("cors"))
        .contains(">https://b.example.com<", ">https://c.example.com<", ">http://*.example.org<");

    Keyboard acl = unfold("ACL");
    acl.fill("Users who may read", "guest");
    acl.press("Save");
    awaitIn(acl, "For the user, write " + tenant.guest());
    acl.fill("Users who may read", tenant.guest() + "s");
    acl.press("Save");
    awaitIn(acl, "There is no user");
    acl.fill("Users who may read", "gest");
    acl.press("Save");
    browser.awaitText("is no user or group of");
    acl.press("Cancel");
    acl.fill("Users who may read", tenant.guest());
    save(acl);

    Keyboard policy = unfold("Bucket policy");
    policy.press("One user reads");
    for (String button : List.of("Check who may do what", "Save")) {
      policy.press(button);
      awaitIn(policy, "Put the name of a user in place of USER");
    }
    assertThat(stored("policy")).contains("NoSuchBucketPolicy");
    policy.press("Discard changes");

    Keyboard quota = unfold("Quota");
    quota.fill("Space", "0.1");
    save(quota);
    awaitIn(quota, "0.1 GiB");
  }

  @Test
  void aNewPasswordAndAnUnsavedPolicyAreNotLostByAClick() {
    asTester("#/users/");
    keyboard.press("New user");
    keyboard.fill("Name", "slow");
    browser.run(
        """
        const real = window.fetch, released = new Promise(resolve => { window.release = resolve; });
        window.fetch = async (url, options) => { await released; return real(url, options); };
        """);
    keyboard.press("Create");
    browser.await("document.querySelector('dialog .end button').disabled");
    browser.keys(Keys.ESCAPE, Keys.ESCAPE);
    browser.run("window.release()");
    browser.awaitText("Nobody can see this password again.");
    browser.clickBeside();
    browser.keys(Keys.ESCAPE, Keys.ESCAPE);
    browser.await("document.querySelector('dialog[open] .copy input').value");
    keyboard.press("Done");
    browser.awaitText("Change role and groups");

    keyboard.press("Policies");
    keyboard.press("New policy");
    keyboard.press("Read the bucket");
    keyboard.press("Groups");
    browser.awaitText("Your changes are not saved: Policy document.");
    keyboard.press("Cancel");
    browser.await("document.querySelector('textarea').value.includes('s3:GetObject')");
    browser.run("history.back()");
    keyboard.press("Discard and leave");
    browser.awaitText("An identity policy says");
  }

  @Test
  void findAnObjectTakesAKeyThatBeginsWithASlash() throws IOException {
    create("leading-slash");
    String name = "/lead" + "g".repeat(200);
    client.put("/leading-slash/" + name, new byte[1]);
    asOperator("#/cluster/where?p=leading-slash/" + name);
    browser.awaitText("All 3 replicas are in place and sound.");
    browser.size(375, 700);
    look("where-narrow");
    assertThat(
            browser.run(
                "const page = document.querySelector('main'); return page.scrollWidth - page.clientWidth"))
        .isEqualTo(0L);
  }
}
