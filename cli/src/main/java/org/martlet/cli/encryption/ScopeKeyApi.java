package org.martlet.cli.encryption;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Changed;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Page;
import tools.jackson.databind.JsonNode;

/// A proxy's API for scope keys.
record ScopeKeyApi(UserApi proxy) {
  <T> T overview(Class<T> type) throws Refused {
    return proxy.get(EncryptionRequests.PATH, type);
  }

  List<ListedKey> change(String verb, Record message) throws Refused {
    return proxy.ask("POST", EncryptionRequests.PATH + verb, message, Changed.class).keys();
  }

  List<ListedKey> keys(String method, String verb) throws Refused {
    return keysIn(pages(method, verb));
  }

  List<ListedKey> keysIn(List<JsonNode> pages) {
    return pages.stream().flatMap(page -> proxy.read(page, Page.class).keys().stream()).toList();
  }

  /// Each is a [Page], as the proxy has sent it.
  List<JsonNode> pages(String method, String verb) throws Refused {
    return pages(method, verb, "", page -> proxy.read(page, Page.class).next());
  }

  List<JsonNode> pages(String method, String verb, String body, Function<JsonNode, String> next)
      throws Refused {
    List<JsonNode> pages = new ArrayList<>();
    String after = "";
    do {
      String target = EncryptionRequests.PATH + verb + "?after=" + PercentCoding.encode(after);
      pages.add(proxy.json(proxy.ask(method, target, body)));
      after = next.apply(pages.getLast());
    } while (!after.isEmpty());
    return pages;
  }
}
