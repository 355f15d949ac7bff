package org.martlet.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.IntRange;

class ClusterValuesTest {
  private static final String SECRET = "hunter2";

  private record Read(String a, String b, Secret key) {}

  private static ClusterValues values(String... pairs) {
    ClusterValues all = ClusterValues.NONE;
    for (int i = 0; i < pairs.length; i += 2) {
      all = all.with(SettingKey.parse("proxy-server:" + pairs[i]), GivenText.parsed(pairs[i + 1]));
    }
    return all;
  }

  private static LoadedConfig<Read> read(String file, Map<String, String> variables, Trial trial)
      throws ConfigException {
    return ConfigReader.parse(
        "file",
        file,
        Overrides.of("proxy-server.toml", variables).withCluster(ConfigRole.PROXY_SERVER, trial),
        root ->
            root.table(
                "t",
                t -> new Read(t.text("a", ""), t.text("b", ""), t.secret("key", new Secret("")))));
  }

  @Example
  void filesAndVariablesWin() throws ConfigException {
    Trial shared = new Trial(values("t.a", "shared", "t.b", "shared", "t.key", SECRET), false);

    LoadedConfig<Read> loaded =
        read("t.a = 'own'", Map.of("MARTLET_PROXY_SERVER__T__B", "variable"), shared);

    assertThat(loaded.config()).isEqualTo(new Read("own", "variable", new Secret(SECRET)));
    assertThat(loaded.entries())
        .extracting(entry -> entry.givenBy().orElse(""))
        .containsExactly("", "MARTLET_PROXY_SERVER__T__B", ClusterValues.ORIGIN);
  }

  @Example
  void anOwnSecretHidesTheClustersFile() throws ConfigException {
    Trial shared = new Trial(values("t.key_file", "/no/such/file"), false);

    assertThat(read("t.key = 'own'", Map.of(), shared).config().key().reveal()).isEqualTo("own");
  }

  @Example
  void aTrialFindsTheMistakeThatAnOwnValueHides() {
    assertThatThrownBy(() -> read("t.a = 'own'", Map.of(), new Trial(values("t.a", "1"), true)))
        .hasMessageContaining("t.a, set by martlet config, is not a text");
  }

  @Example
  void aTextHidesNoTable() {
    Trial shared = new Trial(values("t", "\"{key_file = '/etc/passwd'}\""), false);

    assertThatThrownBy(() -> read("", Map.of(), shared)).hasMessageContaining("must be a table");
  }

  @Example
  void aTableThatIsSetAsAWholeIsChangedAsAWhole() {
    ClusterValues whole = values("t.x.y", "1", "t.x", "{'a.b' = 1}");

    assertThat(whole.values()).hasSize(1);
    assertThatThrownBy(() -> whole.without(SettingKey.parse("proxy-server:t.x.y")))
        .hasMessageContaining("as a whole");
  }

  @Example
  void aFileNamesTheFileOfAKeyByItsTable() {
    assertThat(SettingValues.in("file", "[object-server.requests]\nqueue = 1\n[cluster]\na = 1"))
        .containsOnlyKeys("object-server:requests.queue", "cluster.a");
  }

  @Property(tries = 2000)
  @Tag("slow")
  void damageIsRefusedWithoutTheValuesOrHarmless(
      @ForAll @IntRange(max = 200) int at, @ForAll @CharRange(from = ' ', to = '~') char other) {
    StringBuilder text = new StringBuilder(values("t.key", SECRET, "t.a", "[1, {b = 2}]").text());
    text.setCharAt(at % text.length(), other);
    try {
      ClusterValues read = ClusterValues.parse(text.toString());
      assertThat(ClusterValues.parse(read.text())).isEqualTo(read);
    } catch (IllegalArgumentException e) {
      assertThat(e.getMessage()).doesNotContain(SECRET);
    }
  }
}
