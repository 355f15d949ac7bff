package org.martlet.storageservice.rights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountAclTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"read-only\": [ \"b\" , \"a\",\"a\"], \"admin\":[]} |"
            + " {\"admin\":[],\"read-only\":[\"b\",\"a\",\"a\"]}",
        "{\"admin\":[\"\u00c3\u00a9\"]} | {\"admin\":[\"\\u00e9\"]}",
        "{\"admin\":[\"\\u00e9\"]} | {\"admin\":[\"\\u00e9\"]}",
        "{\"admin\":[\"a\"],\"admin\":[\"b\\\"\"]} | {\"admin\":[\"b\\\"\"]}",
        "{} | ``",
        "`` | ``",
      })
  void anAclIsStoredInOneForm(String given, String stored) {
    assertThat(AccountAcl.clean(given)).isEqualTo(stored);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "null | Syntax error in input ('null')",
        "[\"admin\"] | Syntax error in input ('[\"admin\"]')",
        "{\"admin\":[\"a\"]} x | Syntax error in input ('{\"admin\":[\"a\"]} x')",
        "{'admin':[]} | Syntax error in input (\"{'admin':[]}\")",
        "{'a\" | Syntax error in input ('{\\'a\"')",
        "{\"admin\":[\"a\",]} | Syntax error in input ('{\"admin\":[\"a\",]}')",
        "{\"Admin\":[]} | Key \"Admin\" not recognized",
        "{\"admin\":{}} | Value for key \"admin\" must be a list",
        "{\"admin\":null} | Value for key \"admin\" must be a list",
        "{\"admin\":[1]} | Elements of \"admin\" list must be strings",
        "{\"admin\":[[\"a\"]]} | Elements of \"admin\" list must be strings",
      })
  void whatIsNoAclIsRefusedWithAReason(String given, String reason) {
    assertThatThrownBy(() -> AccountAcl.clean(given))
        .hasMessage("X-Account-Access-Control invalid: " + reason + "\n\nInput: " + given + "\n");
  }

  @Test
  void whatCannotBeReadAllowsNobody() {
    for (String stored : new String[] {null, "", "{", "[]"}) {
      assertThat(AccountAcl.parse(stored).mayRead(Set.of("a", ""))).isFalse();
    }
  }

  @Test
  void groupsOutsideAsciiAreTheirs() {
    AccountAcl acl = AccountAcl.parse(AccountAcl.clean("{\"read-only\":[\"\u00c3\u00a9\"]}"));
    assertThat(acl.mayRead(Set.of("\u00e9"))).isTrue();
    assertThat(acl.mayWrite(Set.of("\u00e9"))).isFalse();
  }

  @Property(tries = 1000)
  void anyTextIsAnAclOrRefused(
      @ForAll
          @StringLength(max = 30)
          @Chars({'{', '}', '[', ']', '"', ',', ':', 'a', '\\', 'u', '0', ' ', '\u00ff'})
          String text) {
    String once;
    try {
      once = AccountAcl.clean(text);
    } catch (IllegalArgumentException e) {
      return;
    }
    assertThat(AccountAcl.clean(once)).isEqualTo(once);
  }
}
