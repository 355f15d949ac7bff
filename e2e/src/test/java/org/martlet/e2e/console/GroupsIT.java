package org.martlet.e2e.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.martlet.e2e.SwiftClient;
import tools.jackson.databind.JsonNode;

/// Groups that the console makes and fills count in one account.
@Tag("browser")
class GroupsIT extends AdminCase {
  private List<String> members(String account, String group) throws Exception {
    return api("GET", "groups/" + group + "?account=" + account, "")
        .path("members")
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }

  @Test
  void anOperatorsTickOpensNothingInAnotherAccount() throws Exception {
    SwiftClient shop = user("shop:boss", ".admin");
    shop.put("/stock", new byte[0], "X-Container-Read", "editors");
    shop.put("/stock/list", new byte[1]);
    user("lab:boss", ".admin");
    SwiftClient max = user("lab:max").at(proxyUrl + "/v1/AUTH_shop");
    SwiftClient ida = user("lab:ida").at(proxyUrl + "/v1/AUTH_shop");
    api("PUT", "groups/editors?account=lab", "");

    asOperator("#/users/groups/editors?p=lab");
    keyboard.press("Choose members");
    keyboard.press("lab:max");
    keyboard.press("Save");
    browser.awaitText("Saved.");
    browser.go(url + "#/users/users/lab:ida");
    keyboard.press("Change role and groups");
    keyboard.press("editors");
    keyboard.press("Save");
    browser.await("!document.querySelector('dialog')");

    assertThat(members("lab", "editors")).containsExactly("lab:ida", "lab:max");
    assertThat(max.get("/stock/list").statusCode()).isEqualTo(403);
    assertThat(ida.get("/stock/list").statusCode()).isEqualTo(403);

    signIn("lab:boss", KEY, "#/users/users/lab:max");
    keyboard.press("Change role and groups");
    browser.await(
        "[...document.querySelectorAll('dialog .pick')].find(one => one.innerText === 'editors').control.checked");
    keyboard.press("editors");
    keyboard.press("Save");
    browser.awaitText("Saved.");
    assertThat(members("lab", "editors")).containsExactly("lab:ida");
  }

  @Test
  void anOwnersUserJoinsGroupsAndRolesAndAGroupIsDeleted() throws Exception {
    user("mill:boss", ".admin");
    signIn("mill:boss", KEY, "#/users/");
    keyboard.press("New user");
    keyboard.fill("Name", "eve");
    keyboard.press("Create");
    keyboard.press("Done");

    asOperator("#/users/groups?p=mill");
    keyboard.press("New group");
    keyboard.fill("Name", "Sales team");
    keyboard.press("mill:eve");
    keyboard.press("Create");
    browser.awaitText("cannot name a group");
    keyboard.fill("Name", "sales");
    keyboard.press("Create");
    browser.awaitText("Saved.");
    assertThat(members("mill", "sales")).containsExactly("mill:eve");

    browser.go(url + "#/users/users/mill:eve");
    keyboard.press("Change role and groups");
    keyboard.press("Read-only operator");
    keyboard.press("Save");
    browser.awaitText("confirm with the box above");
    keyboard.press("Give the existing");
    keyboard.press("Save");
    browser.await("!document.querySelector('dialog')");
    browser.awaitText("Read-only operator");

    keyboard.press("sales");
    keyboard.press("Delete group");
    keyboard.press("Delete");
    browser.awaitText("sales is deleted.");
    browser.go(url + "#/users/groups/sales?p=mill");
    browser.awaitText("There is no such group.");
  }
}
