package org.martlet.console;

import java.util.Optional;
import org.martlet.console.Sessions.SignIn;

/// Signed texts that stand for a session of the console, and end when its user signs out.
///
/// - Shape: the session's id, a dot, and the user's seal for that id and the scope.
/// - Errors: [Users.Unavailable] if the cluster does not answer.
/// - Threads: any; blocks.
record SessionSeals(UserSeals seals) {
  /// @param scope what the text is good for; it is signed, but not contained
  String issue(SignIn session, String scope) {
    return session.id() + "." + seals.issue(session.user(), session.id() + scope);
  }

  /// The session of a text, if it is valid for this scope.
  Optional<SignIn> session(String text, String scope) {
    return evenIfSignedOut(text, scope).filter(found -> !seals.users().hasSignedOut(found.id()));
  }

  /// The session of a text that is valid for this scope, unless for a sign-out.
  Optional<SignIn> evenIfSignedOut(String text, String scope) {
    String[] parts = text.split("\\.", 2);
    return parts.length < 2 || !isId(parts[0])
        ? Optional.empty()
        : seals.user(parts[1], parts[0] + scope).map(user -> new SignIn(parts[0], user));
  }

  /// All ids have one length, so no part of a scope can pass for a part of the id.
  private static boolean isId(String text) {
    return text.length() == SignIn.ID_LENGTH;
  }
}
