package org.martlet.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.martlet.common.json.Json;
import org.martlet.control.status.AccountSurvey;
import org.martlet.launcher.declare.AppliedMachine;
import tools.jackson.databind.JsonNode;

@Tag("operations")
class AccountSurveyIT {
  @Test
  void aGlanceSeesAllOfFewAccountsAndOnlySomeOfMany(@TempDir Path root) throws Exception {
    try (AppliedMachine machine = new AppliedMachine(root)) {
      AccountSurvey survey = new AccountSurvey(machine.cluster(), InstantSource.system());
      machine.api.ask("PUT", "/v1/AUTH_0/bucket", "");
      JsonNode few = Json.MAPPER.valueToTree(survey.glance());
      assertThat(few.path("complete").asBoolean()).isTrue();
      assertThat(few.findValuesAsString("account")).containsExactly("AUTH_0");

      for (int i = 1; i < 60; i++) {
        machine.api.ask("PUT", "/v1/AUTH_" + i + "/bucket", "");
      }
      JsonNode many = Json.MAPPER.valueToTree(survey.glance());
      assertThat(many.path("complete").asBoolean()).isFalse();
      assertThat(many.path("count").asInt()).isBetween(1, 50);
      assertThat(Json.MAPPER.valueToTree(survey.accounts()).path("count").asInt()).isEqualTo(60);
    }
  }
}
