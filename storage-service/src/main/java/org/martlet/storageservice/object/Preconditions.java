package org.martlet.storageservice.object;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.martlet.common.http.Conditions;
import org.martlet.common.http.Headers;
import org.martlet.storageservice.container.Failure;

/// The conditions of HTTP, and one on the expiry, as the condition of a change.
///
/// @param fields the headers of [Conditions#NAMES]
/// @param deleteAt the expiry that the object must have, 0 for none; empty if any will do
/// @param there whether the change needs an object, whatever the conditions say
public record Preconditions(Headers fields, OptionalLong deleteAt, boolean there)
    implements WriteCondition {

  @Override
  public void mustHold(Optional<CurrentObject> found) {
    if (found.isEmpty()) {
      if (there || fields.contains("If-Match")) {
        throw new Failure(there ? Failure.Plain.MISSING : Failure.Plain.CONDITION);
      }
      return;
    }
    CurrentObject object = found.get();
    if (deleteAt.isPresent() && deleteAt.getAsLong() != object.deleteAt()) {
      throw new Failure(Failure.Kind.CONDITION, "X-If-Delete-At and X-Delete-At do not match");
    }
    if (Conditions.in(fields).status(object.etag(), object.modified().secondsRoundedUp()) != 200) {
      throw new Failure(Failure.Plain.CONDITION);
    }
  }

  @Override
  public boolean comparesEtag() {
    return Stream.of("If-Match", "If-None-Match")
        .anyMatch(name -> !fields.getOr(name, "*").strip().equals("*"));
  }
}
