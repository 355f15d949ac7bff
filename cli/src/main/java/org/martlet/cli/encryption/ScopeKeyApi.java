package org.martlet.cli.encryption;

import java.util.ArrayList;
import java.util.List;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import tools.jackson.databind.JsonNode;

/// A proxy's API for scope keys.
record ScopeKeyApi(UserApi proxy) {
  JsonNode overview() throws Refused {
    return ask("GET", "", "");
  }

  JsonNode post(String verb, JsonNode body) throws Refused {
    return ask("POST", verb, body.toString());
  }

  List<ListedKey> keys(String method, String verb) throws Refused {
    return keysIn(pages(method, verb, ""));
  }

  static List<ListedKey> keysIn(List<JsonNode> pages) {
    return pages.stream().flatMap(page -> ListedKey.in(page).stream()).toList();
  }

  List<JsonNode> pages(String method, String verb, String body) throws Refused {
    List<JsonNode> pages = new ArrayList<>();
    String after = "";
    do {
      pages.add(ask(method, verb + "?after=" + PercentCoding.encode(after), body));
      after = pages.getLast().path("next").asString("");
    } while (!after.isEmpty());
    return pages;
  }

  static List<String> problemsIn(JsonNode answer) {
    return answer.path("problems").valueStream().map(problem -> problem.asString("")).toList();
  }

  private JsonNode ask(String method, String target, String body) throws Refused {
    return proxy.json(proxy.ask(method, EncryptionRequests.PATH + target, body));
  }
}
