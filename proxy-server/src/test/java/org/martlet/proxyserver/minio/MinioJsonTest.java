package org.martlet.proxyserver.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.runtime.Seeds;
import org.martlet.proxyserver.front.ApiException;
import tools.jackson.databind.JsonNode;

class MinioJsonTest {
  private static final List<String> VALUES =
      List.of(
          "null",
          "0",
          "-1",
          "1e999",
          "99999999999999999999",
          "true",
          "''",
          "'hidden'",
          "hidden",
          "[]",
          "[null]",
          "['hidden']",
          "{}",
          "'+999999999-01-01T00:00:00Z'");

  private static <T> T read(String json, Class<T> type) {
    return MinioJson.read(json.replace('\'', '"').getBytes(UTF_8), type);
  }

  @Test
  void anUnknownFieldIsRefusedUnlessItIsEmpty() {
    assertThat(read("{'quota':7,'rate':0}", QuotaRoutes.BucketQuota.class).quota()).isEqualTo(7);
    assertThatThrownBy(() -> read("{'quota':7,'rate':1}", QuotaRoutes.BucketQuota.class))
        .hasMessageContaining("rate is not supported");
  }

  @Test
  void statementsOfAPolicyMayShareAName() {
    String statement = "{'Sid':'a','Effect':'Allow','Action':'s3:GetObject','Resource':'*'}";
    JsonNode document = read("{'Statement':[" + statement + "," + statement + "]}", JsonNode.class);
    assertThat(PolicyDocuments.shown(PolicyDocuments.read(document))).isEqualTo(document);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        UserRoutes.NewUser.class,
        GroupRoutes.Membership.class,
        AttachmentRoutes.Association.class,
        QuotaRoutes.BucketQuota.class,
        ServiceAccountRoutes.NewAccount.class,
        ServiceAccountRoutes.Update.class
      })
  void aRandomMessageIsReadOrRefusedWithoutItsValues(Class<?> type) {
    for (long seed : Seeds.from(1, 600, 600)) {
      SplittableRandom random = new SplittableRandom(seed);
      String json =
          Stream.of(type.getRecordComponents())
              .filter(any -> random.nextBoolean())
              .map(
                  field -> "'" + field.getName() + "':" + VALUES.get(random.nextInt(VALUES.size())))
              .collect(Collectors.joining(",", "{", "}"));
      try {
        assertThat(
                read(seed % 10 == 0 ? json.substring(0, random.nextInt(json.length())) : json, type)
                    .toString())
            .as(json)
            .doesNotContain("null");
      } catch (ApiException refused) {
        assertThat(refused.getMessage()).as(json).startsWith("400").doesNotContain("hidden");
      }
    }
  }
}
