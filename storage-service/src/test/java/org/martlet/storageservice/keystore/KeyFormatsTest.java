package org.martlet.storageservice.keystore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.json.Golden;
import org.martlet.storageservice.container.KeyFailure;
import org.martlet.storageservice.scope.ScopeKey;

/// The golden file has a line for each object of `.encryption`: its path, a space, its content.
class KeyFormatsTest extends KeyCase {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/scope-keys-1.txt");

  private void loadGolden() throws IOException {
    for (String line : Files.readAllLines(GOLDEN)) {
      String[] object = line.substring(line.indexOf('/') + 1).split(" ", 2);
      (line.startsWith("keys/") ? keys : state)
          .all.put(object[0], (object[1] + "\n").getBytes(UTF_8));
    }
  }

  @Test
  void whatFormat1HasStoredStaysUsable() throws Exception {
    loadGolden();
    Proxy proxy = new Proxy("new", USUAL);
    ScopeKey key = proxy.write("AUTH_ann");
    assertThat(HexFormat.of().formatHex(key.subkey("test").getEncoded()))
        .isEqualTo("078a872f0513b6809cecfce01040c9384f2b6bcb6986d2360a449e0f8899afe9");
    assertThat(Documents.bytes(stored(key).json())).isEqualTo(keys.all.get("aspp1riykuo5"));
    assertThat(KeyDocument.parse("it", keys.all.get("lqpmcmnf9orq")).isErased()).isTrue();
    keys.unlisted.add("aspp1riykuo5");
    assertThat(proxy.operator.list("")).hasSize(2);

    proxy.one.has(FOREIGN);
    assertFails(KeyFailure.Reason.LOST, () -> proxy.write("AUTH_new"));
    proxy.one.has(V1 + V2);
    assertThat(proxy.rewrap()).first().asString().contains("proxy s1 lacks");
  }

  @Test
  void aLaterFormatIsNoLoss() {
    assertThatThrownBy(() -> KeyDocument.parse("it", "{\"format\":2}".getBytes(UTF_8)))
        .isInstanceOfSatisfying(KeyProblem.class, e -> assertThat(e.isLost()).isFalse());
  }

  @Test
  void aDamagedDocumentIsReadOrRefusedButNeverLooksErased() throws IOException {
    loadGolden();
    byte[] whole = keys.all.get("aspp1riykuo5");
    Random random = new Random(1);
    for (int round = 0; round < 2000; round++) {
      byte[] damaged =
          Arrays.copyOf(whole, round % 10 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
      try {
        assertThat(KeyDocument.parse("it", damaged).isErased()).isFalse();
      } catch (KeyProblem refused) {
        assertThat(refused.text()).startsWith("it is ");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"scope-key", "erased-scope-key"})
  void aKeyKeepsItsBytes(String name) {
    byte[] stored = (Golden.text(name) + "\n").getBytes(UTF_8);

    assertThat(Documents.bytes(KeyDocument.parse("it", stored).json())).isEqualTo(stored);
  }

  @ParameterizedTest
  @CsvSource({
    "scope-key, wrapped, other, it lacks the text wrapped",
    "scope-key, account, other, it lacks the text account",
    "erased-scope-key, erased, other, it lacks the text master",
    "erased-scope-key, true, 1, it lacks the field erased"
  })
  void aDamagedKeyDoesNotPassForErased(String name, String before, String after, String why) {
    byte[] stored = Golden.text(name).replace(before, after).getBytes(UTF_8);

    assertThatThrownBy(() -> KeyDocument.parse("it", stored))
        .isInstanceOfSatisfying(KeyProblem.class, e -> assertThat(e.text()).endsWith(why));
  }

  @Test
  void theOtherDocumentsKeepTheirFields() throws Exception {
    Proxy proxy = new Proxy("new", USUAL);
    proxy.write("AUTH_ann");
    proxy.look();

    assertThat(state.all.values())
        .map(stored -> new String(stored, UTF_8).replaceAll("(?<=[:\\[])\"[^\"]*\"", "_"))
        .map(text -> text.replaceAll("\"(one|two)\"", "_").replace('"', '\''))
        .containsExactlyInAnyOrder(
            "{'format':1,'master':_,'wrapped':_,'retired':false}\n",
            "{'format':1,'proxy':_,'settings':_,'managers':{_:[_],_:[_]}}\n",
            "{'format':1,'id':_}\n",
            "{'format':1,'ids':_}\n");
  }
}
