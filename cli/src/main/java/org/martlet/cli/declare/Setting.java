package org.martlet.cli.declare;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.martlet.cli.declare.Plan.Step;
import org.martlet.cli.user.ProxyClient.Answer;
import org.martlet.cli.user.ProxyClient.Call;
import org.martlet.cli.user.UserApi;
import org.martlet.cli.user.UserApi.Refused;
import org.martlet.common.http.Headers;

/// One setting of a bucket or an account, as the file wants it.
public sealed interface Setting permits Setting.Whole, PublicRead {
  /// As in the file.
  String name();

  int line();

  /// The step that gives the target this setting; empty if it has it.
  Optional<Step> step(Plan plan, Target target) throws Refused;

  /// A bucket or an account.
  ///
  /// @param path `/BUCKET`, or empty for the account
  /// @param head its headers in Swift's API; empty if it does not exist yet
  record Target(String subject, Account account, String path, Optional<HttpHeaders> head) {
    public static Target find(String subject, Account account, String path) throws Refused {
      Answer head = account.swift("HEAD", path, new Headers());
      return new Target(
          subject,
          account,
          path,
          Buckets.exists(head) ? Optional.of(head.headers()) : Optional.empty());
    }

    /// The document of a sub-resource of the S3 API; empty if it is not set.
    public String document(String subresource) throws Refused {
      Answer answer = account.s3(new Call("GET", path + "?" + subresource));
      return answer.statusCode() == 404 ? "" : Account.body(answer);
    }

    /// @param document empty to delete it
    public void store(String subresource, String document) throws Refused {
      String method = document.isEmpty() ? "DELETE" : "PUT";
      Account.body(account.s3(new Call(method, path + "?" + subresource, new Headers(), document)));
    }
  }

  /// A setting that replaces what is there. Both are compared by the lines in which the difference
  /// shows them; no line means not set.
  sealed interface Whole extends Setting {
    List<String> wanted();

    List<String> read(Target target, HttpHeaders head) throws Refused;

    void write(Target target) throws Refused;

    @Override
    default Optional<Step> step(Plan plan, Target target) throws Refused {
      List<String> now = target.head.isEmpty() ? List.of() : read(target, target.head.get());
      return now.equals(wanted())
          ? Optional.empty()
          : Optional.of(
              new Step(target.subject, name(), line(), now, wanted(), () -> write(target)));
    }
  }

  /// A header of Swift's API.
  ///
  /// @param value empty to remove it
  /// @param shown gives the lines of a value that is not empty
  record InHeader(
      String name, int line, String header, String value, Function<String, List<String>> shown)
      implements Whole {
    @Override
    public List<String> wanted() {
      return value.isEmpty() ? List.of() : shown.apply(value);
    }

    @Override
    public List<String> read(Target target, HttpHeaders head) {
      return head.firstValue(header).filter(text -> !text.isEmpty()).map(shown).orElse(List.of());
    }

    @Override
    public void write(Target target) throws Refused {
      UserApi.body(target.account.swift("POST", target.path, Headers.of(header, value)));
    }
  }

  /// A sub-resource of the S3 API.
  ///
  /// @param document empty to delete it
  /// @param shown gives the lines of a document that is not empty
  record InDocument(
      String name,
      int line,
      String subresource,
      String document,
      Function<String, List<String>> shown)
      implements Whole {
    @Override
    public List<String> wanted() {
      return lines(document);
    }

    @Override
    public List<String> read(Target target, HttpHeaders head) throws Refused {
      return lines(target.document(subresource));
    }

    private List<String> lines(String text) {
      return text.isEmpty() ? List.of() : shown.apply(text);
    }

    @Override
    public void write(Target target) throws Refused {
      target.store(subresource, document);
    }
  }
}
