package org.martlet.proxyserver.s3.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.lifecycle.Rules;
import org.martlet.proxyserver.s3.error.S3Exception;

class RuleReaderTest {
  private static final String ROOT =
      "<LifecycleConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\">";
  private static final String DAYS = "<Expiration><Days>3</Days></Expiration>";
  private static final String ON = "<Status>Enabled</Status>";

  private static Rules read(String rules) {
    String document = ROOT + rules + "</LifecycleConfiguration>";
    return RuleReader.read(document.getBytes(StandardCharsets.UTF_8), false);
  }

  private static String rule(String content) {
    return "<Rule><ID>a</ID>" + content + "</Rule>";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<Prefix>logs/</Prefix>",
        "<Filter></Filter>",
        "<Filter><Prefix></Prefix></Filter>",
        "<Filter><Tag><Key>k&amp;</Key><Value> v </Value></Tag></Filter>",
        "<Filter><ObjectSizeLessThan>5</ObjectSizeLessThan></Filter>",
        "<Filter><And><Prefix>ü</Prefix><Tag><Key>k</Key><Value></Value></Tag><Tag><Key>l</Key>"
            + "<Value>2</Value></Tag><ObjectSizeGreaterThan>0</ObjectSizeGreaterThan></And></Filter>"
      })
  void rulesComeBackAsTheyWerePut(String filter) {
    String rules =
        rule(filter + ON + DAYS)
            + "<Rule><ID>b</ID>"
            + filter
            + "<Status>Disabled</Status><Expiration><Date>2027-01-31T00:00:00.000Z</Date>"
            + "</Expiration></Rule>";
    Rules read = Rules.parse(read(rules).stored());
    assertThat(new String(RuleWriter.write(read), StandardCharsets.UTF_8))
        .isEqualTo(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                + ROOT
                + rules
                + "</LifecycleConfiguration>");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<Filter/>|Transition|MalformedXML",
        "<Filter/>|Whatever|MalformedXML",
        "<Filter/>|Expiration><Days>0</Days></Expiration><X|MalformedXML",
        "|Expiration|MalformedXML",
        "<Filter/><Prefix/>|Expiration|MalformedXML",
        "<Filter><Prefix/><Tag/></Filter>|Expiration|MalformedXML",
        "<Filter>logs/</Filter>|Expiration|MalformedXML",
        "<Filter Prefix='logs/'/>|Expiration|MalformedXML",
        "<Filter/><Filter><Prefix>logs/</Prefix></Filter>|Expiration|MalformedXML",
        "<Filter><Prefix><Value>logs/</Value></Prefix></Filter>|Expiration|MalformedXML",
        "<Filter><Owner>me</Owner></Filter>|Expiration|MalformedXML",
      })
  void whatIsNotUnderstoodIsRefused(String filter, String action, String code) {
    String given = filter == null ? "" : filter;
    assertThatThrownBy(
            () ->
                read(
                    rule(
                        given
                            + ON
                            + "<"
                            + action
                            + "><Days>3</Days></"
                            + action.replaceAll(".*<", "")
                            + ">")))
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.code().text()).isEqualTo(code));
  }

  @ParameterizedTest
  @CsvSource({
    "<Days>0</Days>,InvalidArgument",
    "<Days>x</Days>,InvalidArgument",
    "<Days>99999999999</Days>,InvalidArgument",
    "<Date>2027-01-31T01:00:00Z</Date>,InvalidArgument",
    "<Date>soon</Date>,InvalidArgument",
    "<Days>1</Days><Date>2027-01-31</Date>,MalformedXML",
    ",MalformedXML",
  })
  void anExpirationSaysOneThing(String content, String code) {
    String given = content == null ? "" : content;
    assertThatThrownBy(
            () -> read(rule("<Filter/>" + ON + "<Expiration>" + given + "</Expiration>")))
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.code().text()).isEqualTo(code));
  }

  @Test
  void anExtensionOfMinioIsRefusedByItsName() {
    String all = "<Days>9</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions>";
    assertThatThrownBy(() -> read(rule("<Filter/>" + ON + "<Expiration>" + all + "</Expiration>")))
        .hasMessageEndingWith(
            "Rule[1]/Expiration cannot have the element ExpiredObjectAllVersions.");
  }

  @Test
  void uploadsEndByPrefixOnly() {
    String uploads =
        "<AbortIncompleteMultipartUpload><DaysAfterInitiation>7</DaysAfterInitiation>"
            + "</AbortIncompleteMultipartUpload>";
    String whole = rule("<Filter><Prefix>a</Prefix></Filter>" + ON + uploads);
    assertThat(new String(RuleWriter.write(read(whole)), StandardCharsets.UTF_8)).contains(whole);
    String small = "<Filter><ObjectSizeLessThan>5</ObjectSizeLessThan></Filter>";
    assertThatThrownBy(() -> read(rule(small + ON + uploads)))
        .isInstanceOf(S3Exception.class)
        .hasMessageContaining("tags or sizes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<NoncurrentDays>30</NoncurrentDays>",
        "<NoncurrentDays>1</NoncurrentDays><NewerNoncurrentVersions>100</NewerNoncurrentVersions>"
      })
  void rulesForOldVersionsComeBackAsTheyWerePut(String content) {
    String versions = "<NoncurrentVersionExpiration>" + content + "</NoncurrentVersionExpiration>";
    for (String expiration :
        List.of(
            "",
            "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>",
            "<Expiration><ExpiredObjectDeleteMarker>false</ExpiredObjectDeleteMarker>"
                + "</Expiration>")) {
      String whole = rule("<Filter><Prefix>a</Prefix></Filter>" + ON + expiration + versions);
      Rules read = Rules.parse(read(whole).stored());
      assertThat(new String(RuleWriter.write(read), StandardCharsets.UTF_8)).contains(whole);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "<NoncurrentDays>0</NoncurrentDays>,InvalidArgument",
    "<NewerNoncurrentVersions>3</NewerNoncurrentVersions>,InvalidArgument",
    "<NoncurrentDays>1</NoncurrentDays><NewerNoncurrentVersions>101</NewerNoncurrentVersions>,"
        + "InvalidArgument",
    "<NoncurrentDays>1</NoncurrentDays><Days>1</Days>,MalformedXML",
  })
  void rulesForOldVersionsNeedDays(String content, String code) {
    String versions = "<NoncurrentVersionExpiration>" + content + "</NoncurrentVersionExpiration>";
    assertThatThrownBy(() -> read(rule("<Filter/>" + ON + versions)))
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.code().text()).isEqualTo(code));
  }

  @ParameterizedTest
  @CsvSource({
    "<Filter/>,yes,MalformedXML",
    "<Filter><Tag><Key>a</Key><Value>b</Value></Tag></Filter>,true,InvalidRequest",
    "<Filter><ObjectSizeLessThan>5</ObjectSizeLessThan></Filter>,true,InvalidRequest",
  })
  void deleteMarkersGoByPrefixOnly(String filter, String isOn, String code) {
    String markers =
        "<Expiration><ExpiredObjectDeleteMarker>"
            + isOn
            + "</ExpiredObjectDeleteMarker></Expiration>";
    assertThatThrownBy(() -> read(rule(filter + ON + markers)))
        .isInstanceOfSatisfying(
            S3Exception.class, problem -> assertThat(problem.code().text()).isEqualTo(code));
  }

  /// Of `3 GLACIER, 2027-01-31 COLD, old 3 COLD`; the class `-` is an expiration.
  private static String transitions(String brief) {
    StringBuilder xml = new StringBuilder();
    for (String one : brief.split(", ")) {
      boolean isOld = one.startsWith("old ");
      String[] words = one.replace("old ", "").split(" ");
      boolean expires = words[1].equals("-");
      xml.append(
          "<%1$s><%2$s>%3$s</%2$s>%4$s</%1$s>"
              .formatted(
                  (isOld ? "NoncurrentVersion" : "") + (expires ? "Expiration" : "Transition"),
                  isOld ? "NoncurrentDays" : words[0].startsWith("20") ? "Date" : "Days",
                  words[0],
                  expires ? "" : "<StorageClass>" + words[1] + "</StorageClass>"));
    }
    return xml.toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9 GLACIER, 0 STANDARD_IA, old 0 GLACIER, 10 -, old 1 -",
        "2027-01-31T00:00:00.000Z COLD, old 3 COLD"
      })
  void transitionsComeBackAsTheyWerePut(String brief) {
    String whole = rule("<Filter></Filter>" + ON + transitions(brief));

    assertThat(RuleWriter.write(Rules.parse(read(whole).stored()))).asString().contains(whole);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1 STANDARD|other than STANDARD",
        "1 a.b|needs a StorageClass",
        "-1 GLACIER|whole number from 0",
        "2027-01-31T01:00:00Z COLD|midnight",
        "1 GLACIER, 2 GLACIER|must be different",
        "1 GLACIER, 2 STANDARD_IA|STANDARD_IA must come before that to GLACIER",
        "old 2 STANDARD_IA, old 2 GLACIER|must come before",
        "1 WARM, 2 COLD|no transition leads",
        "1 GLACIER, 2027-01-31 COLD|mixed",
        "1 GLACIER, 2027-01-31 -|mixed",
        "3 GLACIER, 3 -|before the Expiration",
        "2027-01-31 COLD, 2027-01-31 -|before the Expiration",
        "old 3 COLD, old 3 -|before the Noncurrent"
      })
  void aTransitionThatCannotHappenIsRefused(String brief, String reason) {
    assertThatThrownBy(() -> read(rule("<Filter/>" + ON + transitions(brief))))
        .isInstanceOf(S3Exception.class)
        .hasMessageContainingAll("Rule 1", reason);
  }

  @Test
  void eachRuleHasItsOwnName() {
    assertThatThrownBy(() -> read(rule("<Filter/>" + ON + DAYS) + rule("<Filter/>" + ON + DAYS)))
        .isInstanceOf(S3Exception.class)
        .hasMessageContaining("Rule 2");
    String nameless = "<Rule><Filter/>" + ON + DAYS + "</Rule>";
    assertThat(read(nameless + nameless).all().stream().map(r -> r.id())).doesNotHaveDuplicates();
  }

  /// Whatever comes is read or refused.
  @Test
  void brokenDocumentsAreRefused() {
    byte[] good =
        (ROOT
                + rule("<Filter/>" + ON + DAYS + transitions("1 GLACIER, old 2 COLD"))
                + "</LifecycleConfiguration>")
            .getBytes(StandardCharsets.UTF_8);
    Random random = new Random(7);
    for (int i = 0; i < 3000; i++) {
      byte[] bad = good.clone();
      for (int change = random.nextInt(3); change >= 0; change--) {
        bad[random.nextInt(bad.length)] = (byte) (random.nextBoolean() ? '<' : random.nextInt());
      }
      try {
        RuleWriter.write(RuleReader.read(bad, false));
      } catch (S3Exception refused) {
        assertThat(refused.text()).isNotEmpty();
      }
    }
  }
}
