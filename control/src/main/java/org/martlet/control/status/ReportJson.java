package org.martlet.control.status;

import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// The JSON of reports, for commands and the console.
public final class ReportJson {
  private ReportJson() {}

  public static JsonMapper mapper(boolean indented) {
    return JsonMapper.builder()
        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
        .configure(SerializationFeature.INDENT_OUTPUT, indented)
        .build();
  }
}
