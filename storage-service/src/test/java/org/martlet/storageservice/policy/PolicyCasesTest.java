package org.martlet.storageservice.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.ListingAttributes;
import org.martlet.storageservice.rights.Senders;

/// Plays `cases.txt`, which says what it has.
class PolicyCasesTest {
  private static final ObjectPath BUCKET = ObjectPath.container("AUTH_test", "b");

  @TestFactory
  List<DynamicTest> policiesDoWhatAmazonSays() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    BucketPolicy policy = null;
    for (String line : lines()) {
      if (line.startsWith("{")) {
        policy = PolicyReader.read(line, BUCKET);
        // What is stored says the same.
        policy = BucketRules.of(stored(policy)).policy().orElseThrow();
      } else if (!line.isBlank() && !line.startsWith("#")) {
        BucketPolicy current = policy;
        tests.add(DynamicTest.dynamicTest(line, () -> play(current, line)));
      }
    }
    assertThat(tests).hasSizeGreaterThan(40);
    return tests;
  }

  /// Earlier releases unpack the field as it is, and deny everything if that fails.
  @Test
  void earlierReleasesCannotMissADenialByNumber() {
    String field = Actions.lower(ListingAttributes.POLICY) + 0;
    String golden =
        "#eNqrVgouSSxJzU3NK1GyqlZyTUtLTQaylFxS8yqVdJQCijLzkjMLEnNAko7hwUAZcwNLM2NDUyNzYwtTpVodJcfkksz8PKBEsbGVFlBLUGpxfmlRcipQJLEozyqxvNgKKGNllaSvpVRbCwCfWCHH";
    BucketPolicy denial = BucketRules.of(Map.of(field, golden)).policy().orElseThrow();
    play(denial, "other:a | s3:GetObject | a | | denied");
    play(denial, "test:a | s3:GetObject | a | | silent");
    assertThatThrownBy(() -> PackedText.unpack(stored(denial).get(field)))
        .isInstanceOf(IllegalArgumentException.class);

    String grant = denial.text().replace("Deny", "Allow");
    assertThat(PackedText.unpack(stored(PolicyReader.read(grant, BUCKET)).get(field)))
        .isEqualTo(grant);
  }

  private static Map<String, String> stored(BucketPolicy policy) {
    Map<String, String> fields = new HashMap<>();
    BucketRules.fields(Optional.of(policy))
        .forEach((name, value) -> fields.put(Actions.lower(name), value));
    return fields;
  }

  private static List<String> lines() throws IOException {
    try (InputStream in = PolicyCasesTest.class.getResourceAsStream("cases.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  private static void play(BucketPolicy policy, String line) {
    String[] parts = line.split("\\|", -1);
    String who = parts[0].strip();
    String key = parts[2].strip();
    ListMultimap<String, String> facts = ArrayListMultimap.create();
    for (String fact : parts[3].strip().split(" ")) {
      int equals = fact.indexOf('=');
      if (equals > 0) {
        facts.put(fact.substring(0, equals), fact.substring(equals + 1));
      }
    }
    PolicyRequest policyRequest =
        new PolicyRequest(
            Action.named(parts[1].strip()).orElseThrow(),
            key.isEmpty() ? BUCKET : ObjectPath.object("AUTH_test", "b", key),
            who.equals("-") ? Optional.empty() : Optional.of(Senders.user(who)),
            false,
            new PolicyRequest.Facts() {
              @Override
              public String of(String wanted) {
                return all(wanted).stream().findFirst().orElse(null);
              }

              @Override
              public List<String> all(String wanted) {
                return facts.get(Actions.lower(wanted));
              }
            });
    String ruling =
        policy
            .judge(policyRequest)
            .map(found -> found.effect() == PolicyEffect.DENY ? "denied" : "allowed")
            .orElse("silent");
    assertThat(ruling).isEqualTo(parts[4].strip());
  }
}
