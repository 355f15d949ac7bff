package org.martlet.proxyserver.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.martlet.common.json.Golden;
import org.martlet.common.json.Json;
import tools.jackson.core.JacksonException;

class JobViewTest {
  @Test
  void keepsTheBytesOfTheLastRelease() {
    assertThat(Golden.roundTrip("job-encrypting", JobView.class).secondsLeft()).isEqualTo(12);
    assertThat(Golden.roundTrip("job-moving", JobView.class).policy()).isEqualTo("erasure");
    assertThat(Json.text(new JobView.Head(JobView.Head.NO_JOB, null)))
        .isEqualTo("{\"state\":\"none\"}");
  }

  @Test
  void aJobWithoutItsCountOfFailuresIsNotTakenForComplete() {
    byte[] lacking = Golden.text("job-moving").replace("\"failed\":0,", "").getBytes(UTF_8);
    assertThatThrownBy(() -> Json.read(lacking, JobView.class))
        .isInstanceOf(JacksonException.class);
  }
}
