package org.martlet.proxyserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.clusterclient.backend.BackendConfig;
import org.martlet.common.config.ConfigException;
import org.martlet.common.config.ConfigReader;
import org.martlet.common.config.ConfigSample;
import org.martlet.common.config.LoadedConfig;
import org.martlet.proxyserver.auth.TempAuthConfig;
import org.martlet.proxyserver.auth.TempAuthUser;
import org.martlet.proxyserver.swift.Constraints;

class ProxyServerConfigTest {
  private static LoadedConfig<ProxyServerConfig> parse(String toml) throws ConfigException {
    return ConfigReader.parse("test.toml", toml, ProxyServerConfig::read);
  }

  @Test
  void theSampleShowsEveryKeyWithItsDefault() throws Exception {
    ConfigSample.check(Path.of("../etc/proxy-server.toml"), ProxyServerConfig::read);
  }

  @Test
  void anEmptyFileMeansTheDefaults() throws ConfigException {
    ProxyServerConfig config = parse("").config();
    assertThat(config.constraints()).isEqualTo(Constraints.defaults());
    assertThat(config.backend()).isEqualTo(BackendConfig.defaults());
    assertThat(config.listen().host()).isEqualTo("127.0.0.1");
    assertThat(config.tempAuth().resellerPrefixes()).containsExactly("AUTH");
  }

  @Test
  void aConsoleForOthersWantsTls() throws ConfigException {
    String open = "[console]\nbind_port = 8090\nbind_ip = \"0.0.0.0\"\n";
    assertThatThrownBy(() -> parse(open)).hasMessageContaining("console.trusted_proxies");
    assertThat(parse(open + "trusted_proxies = [\"10.0.0.1\"]\n").config().console().port())
        .isEqualTo(8090);
    assertThat(parse("[console]\nbind_port = 8090\n").config().console().host())
        .isEqualTo("127.0.0.1");
    ProxyServerConfig off = parse("[console]\nbind_ip = \"0.0.0.0\"\n").config();
    assertThatThrownBy(off::checkConsole).hasMessageContaining("console.trusted_proxies");
    assertThatThrownBy(() -> parse("[console]\ntrusted_proxies = [\"balancer\"]\n"))
        .hasMessageContaining("balancer");
  }

  @Test
  void usersAreRead() throws ConfigException {
    TempAuthConfig auth =
        parse(
                """
                [tempauth]
                reseller_prefix = ["AUTH", "SERVICE"]
                require_group = ["SERVICE:.service"]
                token_life = "1 h"
                [[tempauth.user]]
                account = "test"
                user = "tester"
                key = "testing"
                groups = [".admin"]
                """)
            .config()
            .tempAuth();
    assertThat(auth.users())
        .containsExactly(new TempAuthUser("test", "tester", "testing", List.of(".admin"), ""));
    assertThat(auth.requiredGroups()).isEqualTo(Map.of("SERVICE", ".service"));
    assertThat(auth.tokenLife()).isEqualTo(Duration.ofHours(1));
  }

  @Test
  void keysAreNotShown() throws ConfigException {
    LoadedConfig<ProxyServerConfig> loaded =
        parse(
            """
            [client_api]
            admin_key = "hush-hush"
            [[tempauth.user]]
            account = "a"
            user = "b"
            key = "very-secret"
            """);
    assertThat(loaded.effective()).doesNotContain("hush-hush").doesNotContain("very-secret");
    assertThat(loaded.config().toString())
        .doesNotContain("hush-hush")
        .doesNotContain("very-secret");
  }

  @Test
  void everythingThatIsWrongIsToldAtOnce() {
    assertThatThrownBy(
            () ->
                parse(
                    """
                    [listen]
                    bind_prot = 80
                    bind_port = 99999
                    [tempauth]
                    require_group = ["SERVICE"]
                    """))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("bind_prot")
        .hasMessageContaining("did you mean bind_port")
        .hasMessageContaining("99999")
        .hasMessageContaining("PREFIX:group");
  }

  @Test
  void obviousFormsOfHostsAndOriginsAreReadAsTheyAreMeant() throws ConfigException {
    LoadedConfig<ProxyServerConfig> read =
        parse(
            """
            [s3]
            domains = ["*.s3.example.com"]
            public_hosts = ["http://host:8000/", "https://a.example:443", "b:443", "[::1]:80"]
            [client_api]
            cors_allow_origin = ["https://App.example.com/", "http://a:80", "http://a:81", "*"]
            [listen]
            bind_ip = "::"
            """);
    assertThat(read.warnings()).isEmpty();
    assertThat(read.config().s3().domains()).containsExactly("s3.example.com");
    assertThat(read.config().s3().publicHosts())
        .containsExactly("host:8000", "a.example", "b:443", "[::1]:80");
    assertThat(read.config().clientApi().cors().allowOrigin())
        .containsExactly("https://app.example.com", "http://a", "http://a:81", "*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3.domains = ['s3.*.com']",
        "s3.public_hosts = ['host/s3']",
        "client_api.cors_allow_origin = ['app.example.com']",
        "client_api.cors_allow_origin = ['https://*.example.com']",
        "domain_remap.storage_domain = ['https://example.com']",
        "console.bind_ip = '0.0.0.0:8090'"
      })
  void whatNeverMatchesStartsWithAWarning(String line) throws ConfigException {
    assertThat(parse("\n" + line).warnings())
        .singleElement()
        .asString()
        .startsWith("test.toml: line 2: " + line.substring(0, line.indexOf(' ')));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0:9000", "http://10.0.0.1", "*", "", "[::]:80", "10.0.0.0/8"})
  void anAddressAtWhichNobodyCanListenIsRefused(String address) {
    assertThatThrownBy(() -> parse("[listen]\nbind_ip = '" + address + "'"))
        .hasMessageContainingAll("line 2: listen.bind_ip", "the port in bind_port");
  }

  @Test
  void groupsThatGiveNoRightsGetAWarning() throws ConfigException {
    String file =
        """
        [tempauth]
        require_group = ["AUTH:.image"]
        [[tempauth.user]]
        account = "a"
        user = "u"
        key = "k"
        groups = ["admin", ".reseler_admin", ".Admin", ".admin", ".service", ".image", "staff"]
        """;
    assertThat(parse(file).warnings())
        .allMatch(warning -> warning.contains("line 7"))
        .satisfiesExactly(
            first -> assertThat(first).endsWith("did you mean .admin, with the dot?"),
            second -> assertThat(second).endsWith("did you mean .reseller_admin?"),
            third -> assertThat(third).endsWith("did you mean .admin?"));
  }
}
