package org.martlet.proxyserver.auth;

import com.google.common.util.concurrent.Runnables;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.martlet.storageservice.policy.Limit;
import org.martlet.storageservice.policy.Principal;

/// A provider of identities: tells who sent a request. What the sender may do is up to
/// [org.martlet.storageservice.rights.AccessDecider].
///
/// - Errors: a [org.martlet.storageservice.container.Failure] if the cluster cannot be asked
///   now; [org.martlet.identity.ProviderUnavailable] if another server cannot.
/// - Threads: any; may block.
@FunctionalInterface
public interface Authenticator {
  Result authenticate(Proof proof);

  /// What a request presents.
  sealed interface Proof {
    /// @param token empty for a lasting key
    static Proof ofKey(String id, String token) {
      return token.isEmpty() ? new KeyId(id) : new TemporaryKey(id, token);
    }

    /// @param service the token of a service that acts for the user
    /// @param from tells the client's address
    record Token(String token, Optional<String> service, Supplier<Optional<InetAddress>> from)
        implements Proof {
      /// Leaves out the tokens.
      @Override
      public String toString() {
        return "a token";
      }
    }

    /// The id of a key pair. The API checks the signature with the secret in the result.
    ///
    /// @param isFromToken whether the cluster has sealed it into a token, so that nobody invented
    // it
    record KeyId(String id, boolean isFromToken) implements Proof {
      public KeyId(String id) {
        this(id, false);
      }
    }

    /// The same for a key from STS, with its session token.
    record TemporaryKey(String id, String token) implements Proof {
      /// Leaves out the token.
      @Override
      public String toString() {
        return id;
      }
    }

    /// A valid signature with a TempURL key.
    record TempUrlKey(Limit.KeyScope scope) implements Proof {}
  }

  /// What a provider says about a proof.
  sealed interface Result {
    Result NOT_MINE = new NotMine();
    Result REFUSED = new Refused();
    Result EXPIRED = new Expired();

    /// Another provider may know it.
    record NotMine() implements Result {}

    /// It is the provider's, but forged or no longer valid.
    record Refused() implements Result {}

    /// Its time is over, so the client should fetch a new one.
    record Expired() implements Result {}

    /// The proof is valid.
    record Known(Principal principal) implements Result {}

    /// The sender is this principal if the request was signed with the secret.
    ///
    /// @param account the account with the principal's own buckets
    /// @param used the API runs it if the signature is right
    /// @param administers whether it is an admin key
    record KeyPair(
        Principal principal, String account, String secret, Runnable used, boolean administers)
        implements Result {
      /// For a key whose use is not recorded.
      public KeyPair(Principal principal, String account, String secret) {
        this(principal, account, secret, Runnables.doNothing(), false);
      }

      /// Leaves out the secret.
      @Override
      public String toString() {
        return "a key pair of " + principal.id();
      }
    }
  }

  /// Asks providers in this order. The first one that knows the proof answers.
  static Authenticator firstOf(List<Authenticator> providers) {
    return proof -> {
      for (Authenticator provider : providers) {
        Result result = provider.authenticate(proof);
        if (!(result instanceof Result.NotMine)) {
          return result;
        }
      }
      return Result.NOT_MINE;
    };
  }
}
