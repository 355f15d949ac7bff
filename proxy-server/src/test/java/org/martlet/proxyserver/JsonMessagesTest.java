package org.martlet.proxyserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import org.martlet.proxyserver.admin.Bodies;
import org.martlet.proxyserver.auth.api.GroupRequests;
import org.martlet.proxyserver.auth.api.KeyRequests;
import org.martlet.proxyserver.auth.api.KeyRequests.NewKey;
import org.martlet.proxyserver.auth.api.PasswordRequests;
import org.martlet.proxyserver.auth.api.PolicyRequests;
import org.martlet.proxyserver.auth.api.UserRequests;
import org.martlet.proxyserver.auth.api.UserRequests.NewUser;
import org.martlet.proxyserver.auth.federation.IdentityOverview;
import org.martlet.proxyserver.auth.federation.IdentityRequests;
import org.martlet.proxyserver.auth.operator.AccountKeys;
import org.martlet.proxyserver.auth.operator.EncryptionRequests;
import org.martlet.proxyserver.auth.policy.Explainer.Explanation;
import org.martlet.proxyserver.auth.policy.WarningRequests;
import org.martlet.proxyserver.bucket.BucketRequests;
import org.martlet.proxyserver.front.ApiException;
import tools.jackson.core.JacksonException;

/// The messages below `/api/v1`.
class JsonMessagesTest {
  private static final Map<String, Class<? extends Record>> TYPES =
      Map.ofEntries(
          Map.entry("made-user", UserRequests.User.class),
          Map.entry("user-page", UserRequests.Page.class),
          Map.entry("key-check", UserRequests.KeyCheck.class),
          Map.entry("made-key", KeyRequests.Made.class),
          Map.entry("imported-key", KeyRequests.Made.class),
          Map.entry("key-page", KeyRequests.Page.class),
          Map.entry("key-page-used", KeyRequests.Page.class),
          Map.entry("lent-key", AccountKeys.Lent.class),
          Map.entry("policy", PolicyRequests.Policy.class),
          Map.entry("policies", PolicyRequests.Listing.class),
          Map.entry("warnings", WarningRequests.Warnings.class),
          Map.entry("disabled-groups", GroupRequests.GroupPage.class),
          Map.entry("explanation", Explanation.class),
          Map.entry("receivers", BucketRequests.Receivers.class),
          Map.entry("identity-of-owner", IdentityOverview.class),
          Map.entry("identity-of-reader", IdentityOverview.class),
          Map.entry("identity-check", IdentityRequests.Checked.class),
          Map.entry("erased-keys", EncryptionRequests.Changed.class),
          Map.entry("scope-key-page", EncryptionRequests.Page.class),
          Map.entry("scope-key-backup", EncryptionRequests.Page.class));

  private static <T> T without(String name, String field, Class<T> type) {
    String text = Golden.text(name).replace('"' + field + "\":", "\"of_a_later_release\":");
    assertThat(text).isNotEqualTo(Golden.text(name));
    return Json.read(text.getBytes(UTF_8), type);
  }

  private static <T extends Record> T asked(String json, Class<T> type) {
    return Bodies.read(json.replace('\'', '"').getBytes(UTF_8), type);
  }

  @Test
  void answersKeepTheirBytes() {
    TYPES.forEach(Golden::roundTrip);
  }

  @ParameterizedTest
  @CsvSource({
    "explanation, allowed",
    "key-check, matches",
    "key-page, keys",
    "key-page, read_only",
    "user-page, groups",
    "made-user, disabled",
    "made-key, disabled",
    "policies, users",
    "disabled-groups, disabled",
    "identity-check, works",
    "scope-key-page, next"
  })
  void aMissingFieldAllowsNothingAndEndsNoList(String name, String field) {
    assertThatThrownBy(() -> without(name, field, TYPES.get(name)))
        .isInstanceOf(JacksonException.class);
  }

  @Test
  void requestsLeaveOutWhatIsNotAskedFor() {
    assertThat(Json.text(new NewUser("a:b", List.of(), Optional.empty(), false, false)))
        .isEqualTo("{\"keep_access_keys\":false,\"groups\":[],\"user\":\"a:b\"}");
    assertThat(
            Json.text(
                new NewKey(Optional.empty(), "", Optional.empty(), true, Optional.empty(), false)))
        .isEqualTo("{\"read_only\":true}");
  }

  @Test
  void anEmptyPolicyIsSentSoThatTheProxyRefusesIt() {
    assertThat(
            Json.text(
                new NewKey(Optional.of(""), "", Optional.empty(), false, Optional.of(""), false)))
        .isEqualTo("{\"user\":\"\",\"policy\":\"\"}");
  }

  @Test
  void aNullTextCountsAsMissing() throws IOException {
    assertThat(asked("{'description': null, 'policy': null}", NewKey.class))
        .isEqualTo(
            new NewKey(Optional.empty(), "", Optional.empty(), false, Optional.empty(), false))
        .isEqualTo(asked("", NewKey.class));
    assertThat(asked("{'old': null, 'new': 'x'}", PasswordRequests.Change.class))
        .isEqualTo(new PasswordRequests.Change(Optional.empty(), Optional.of("x")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'user': 5} | user must be a text.",
        "{'disabled': 'true'} | disabled must be true or false.",
        "{'disabled': null} | disabled must be true or false.",
        "{'keep_access_keys': 1} | keep_access_keys must be true or false.",
        "{'groups': null} | groups must be a list of texts.",
        "{'groups': [1]} | groups must be a list of texts.",
        "{'keepAccessKeys': true} | The body must be a JSON object; it may have keep_access_keys, groups,",
        "[] | The body must be a JSON object; it may have keep_access_keys, groups,"
      })
  void requestsAreNotGuessedAt(String json, String refusal) {
    assertThatThrownBy(() -> asked(json, NewUser.class))
        .isInstanceOfSatisfying(ApiException.class, e -> assertThat(e.text()).startsWith(refusal));
  }

  @Test
  void missingGroupsTakeNobodyOutOfAGroup() {
    assertThatThrownBy(() -> asked("{}", UserRequests.NewGroups.class))
        .isInstanceOf(ApiException.class);
  }
}
