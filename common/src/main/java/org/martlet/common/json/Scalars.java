package org.martlet.common.json;

import java.util.function.Function;
import org.martlet.common.model.ObjectHash;
import org.martlet.common.model.RecordName;
import org.martlet.common.model.Timestamp;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/// Values of the model that are texts in messages, in their form between servers.
final class Scalars {
  private Scalars() {}

  static SimpleModule module() {
    SimpleModule module = new SimpleModule("martlet");
    add(module, Timestamp.class, Timestamp::internal, Timestamp::parse);
    add(module, ObjectHash.class, ObjectHash::toString, ObjectHash::parse);
    add(module, RecordName.class, RecordName::toString, RecordName::parse);
    return module;
  }

  private static <T> void add(
      SimpleModule module, Class<T> type, Function<T, String> text, Function<String, T> parse) {
    module.addSerializer(
        type,
        new ValueSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator out, SerializationContext context) {
            out.writeString(text.apply(value));
          }
        });
    module.addDeserializer(
        type,
        new ValueDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) {
            try {
              return parse.apply(in.hasToken(JsonToken.VALUE_STRING) ? in.getString() : "");
            } catch (IllegalArgumentException e) {
              return context.reportInputMismatch(type, "not a %s", type.getSimpleName());
            }
          }
        });
  }
}
