package org.martlet.cli.encryption;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.proxyserver.admin.None;
import org.martlet.proxyserver.admin.Operation;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.After;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Changed;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.ListedKey;
import org.martlet.proxyserver.auth.operator.EncryptionRequests.Page;
import tools.jackson.databind.JsonNode;

/// A proxy's API for scope keys.
record ScopeKeyApi(UserApi proxy) {
  <T> T overview(Class<T> type) throws Refused {
    return proxy.read(proxy.callAsSent(EncryptionRequests.OVERVIEW, None.NONE, None.NONE), type);
  }

  <B> List<ListedKey> change(Operation<None, B, Changed> operation, B message) throws Refused {
    return proxy.call(operation, None.NONE, message).keys();
  }

  List<ListedKey> keys(Operation<After, None, Page> operation) throws Refused {
    return keysIn(pages(operation));
  }

  List<ListedKey> keysIn(List<JsonNode> pages) {
    return pages.stream().flatMap(page -> proxy.read(page, Page.class).keys().stream()).toList();
  }

  /// Each is a [Page], as the proxy has sent it.
  List<JsonNode> pages(Operation<After, None, Page> operation) throws Refused {
    return pages(operation, None.NONE, page -> proxy.read(page, Page.class).next());
  }

  <B> List<JsonNode> pages(
      Operation<After, B, ?> operation, B body, Function<JsonNode, String> next) throws Refused {
    List<JsonNode> pages = new ArrayList<>();
    String after = "";
    do {
      pages.add(proxy.callAsSent(operation, new After(after), body));
      after = next.apply(pages.getLast());
    } while (!after.isEmpty());
    return pages;
  }
}
