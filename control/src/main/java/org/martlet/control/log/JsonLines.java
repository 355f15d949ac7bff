package org.martlet.control.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.Set;
import org.martlet.common.json.Json;
import org.martlet.common.runtime.DirectoryLink;
import org.martlet.common.runtime.LogFields;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectWriter;

/// An event as a JSON object and a line end: `time`, `level`, `thread`, `logger`, `message`,
/// `error` for a stack trace, and the fields of any [LogFields] among its arguments.
///
/// - Threads: any.
final class JsonLines extends EncoderBase<ILoggingEvent> {
  private static final byte[] NOTHING = {};
  private static final Set<String> OWN =
      Set.of("time", "level", "thread", "logger", "message", "error");

  /// Terminals treat some characters beyond ASCII as commands, and programs treat some as line
  /// ends.
  private final ObjectWriter json = Json.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

  @Override
  public byte[] headerBytes() {
    return NOTHING;
  }

  @Override
  public byte[] footerBytes() {
    return NOTHING;
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    ByteArrayOutputStream line = new ByteArrayOutputStream(512);
    try (JsonGenerator out = json.createGenerator(line)) {
      out.writeStartObject();
      out.writeStringProperty("time", event.getInstant().toString());
      out.writeStringProperty("level", event.getLevel().toString().toLowerCase(Locale.ROOT));
      out.writeStringProperty("thread", event.getThreadName());
      out.writeStringProperty("logger", event.getLoggerName());
      out.writeStringProperty(
          "message", DirectoryLink.resolvedIn(String.valueOf(event.getFormattedMessage())));
      if (event.getThrowableProxy() != null) {
        out.writeStringProperty("error", ThrowableProxyUtil.asString(event.getThrowableProxy()));
      }
      Object[] arguments = event.getArgumentArray();
      for (int i = 0; arguments != null && i < arguments.length; i++) {
        if (arguments[i] instanceof LogFields fields) {
          fields.forEach((name, value) -> write(out, name, value));
        }
      }
      out.writeEndObject();
    }
    line.write('\n');
    return line.toByteArray();
  }

  private static void write(JsonGenerator out, String name, Object value) {
    if (OWN.contains(name)) {
      throw new IllegalArgumentException(
          "a field has a name that every event uses already: " + name);
    }
    switch (value) {
      case Long number -> out.writeNumberProperty(name, number);
      case Integer number -> out.writeNumberProperty(name, number);
      case Double number -> out.writeNumberProperty(name, number);
      case Boolean truth -> out.writeBooleanProperty(name, truth);
      default -> out.writeStringProperty(name, value.toString());
    }
  }
}
