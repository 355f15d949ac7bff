package org.martlet.common.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/// Has Jackson keep what the null checker assumes of records: only what is `@Nullable` is null.
final class RequiredComponents extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  @Override
  public @Nullable Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
    return component(member).map(RequiredComponents::isRequired).orElse(null);
  }

  @Override
  public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
    JsonSetter.Value stated = super.findSetterInfo(config, member);
    return component(member)
        .map(
            component ->
                JsonSetter.Value.construct(
                        nulls(component), hasNullableItems(component) ? Nulls.DEFAULT : Nulls.FAIL)
                    .withOverrides(stated))
        .orElse(stated);
  }

  /// The component for which a parameter of a record's constructor stands.
  private static Optional<RecordComponent> component(Annotated member) {
    if (member instanceof AnnotatedParameter parameter
        && parameter.getDeclaringClass().isRecord()
        && parameter.getOwner().getAnnotated() instanceof Constructor<?> constructor) {
      RecordComponent[] all = parameter.getDeclaringClass().getRecordComponents();
      return constructor.getParameterCount() == all.length
          ? Optional.of(all[parameter.getIndex()])
          : Optional.empty();
    }
    return Optional.empty();
  }

  private static Nulls nulls(RecordComponent component) {
    if (component.isAnnotationPresent(OrEmpty.class)) {
      return Nulls.AS_EMPTY;
    }
    return isRequired(component) ? Nulls.FAIL : Nulls.DEFAULT;
  }

  static boolean isRequired(RecordComponent component) {
    return component.getType() != Optional.class
        && !component.isAnnotationPresent(OrEmpty.class)
        && !isNullable(component.getAnnotatedType());
  }

  private static boolean hasNullableItems(RecordComponent component) {
    return component.getType() == Optional.class
        || (component.getAnnotatedType() instanceof AnnotatedParameterizedType generic
            && Stream.of(generic.getAnnotatedActualTypeArguments())
                .anyMatch(RequiredComponents::isNullable));
  }

  private static boolean isNullable(AnnotatedType type) {
    return type.isAnnotationPresent(Nullable.class);
  }
}
