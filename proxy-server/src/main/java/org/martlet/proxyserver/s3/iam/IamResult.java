package org.martlet.proxyserver.s3.iam;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.martlet.common.http.PercentCoding;
import org.martlet.proxyserver.admin.Paging;
import org.martlet.proxyserver.auth.manage.UserAdministration.User;
import org.martlet.proxyserver.auth.policy.Holder;
import org.martlet.proxyserver.auth.policy.Labels;
import org.martlet.proxyserver.s3.xml.XmlWriter;
import org.martlet.storageservice.policy.IdentityPolicy;
import org.martlet.storageservice.rights.OwnUsers;

/// Writes the parts that several results have.
record IamResult(XmlWriter xml, Arns arns, Paging paging) {
  void within(String element, Runnable content) {
    xml.start(element);
    content.run();
    xml.end();
  }

  <T> void members(String element, Collection<T> all, Consumer<T> content) {
    within(element, () -> all.forEach(one -> within("member", () -> content.accept(one))));
  }

  /// The page that the call asks for.
  <T> void page(String element, Collection<T> all, Function<T, String> name, Consumer<T> content) {
    Paging.Slice<T> page = paging.of(all, name);
    members(element, page.items(), content);
    endPage(page.next());
  }

  void names(String element, Collection<String> all) {
    page(element, all, name -> name, xml::text);
  }

  void endPage(Optional<String> next) {
    xml.element("IsTruncated", next.isPresent());
    next.ifPresent(marker -> xml.element("Marker", marker));
  }

  /// The id is the value of `aws:userid`.
  void user(String login, Labels labels, Instant created) {
    String name = OwnUsers.nameOf(login);
    xml.element("UserName", name)
        .element("UserId", login)
        .element("Arn", arns.ofUser(name))
        .element("Path", labels.path())
        .element("CreateDate", created.toString());
  }

  void user(User user) {
    user(user.login(), user.labels(), user.created());
  }

  /// As the names of elements begin.
  static String kind(Holder holder) {
    return holder.isUser() ? "User" : "Group";
  }

  XmlWriter holder(Holder holder) {
    return xml.element(
        kind(holder) + "Name", holder.isUser() ? OwnUsers.nameOf(holder.name()) : holder.name());
  }

  void tags(Labels labels) {
    if (!labels.tags().isEmpty()) {
      members("Tags", labels.tags().entrySet(), this::tag);
    }
  }

  void pageOfTags(Labels labels) {
    page("Tags", labels.tags().entrySet(), Map.Entry::getKey, this::tag);
  }

  private void tag(Map.Entry<String, String> tag) {
    xml.element("Key", tag.getKey()).element("Value", tag.getValue());
  }

  /// The text that is in force, never the one in MinIO's dialect that it may come from.
  void document(String element, IdentityPolicy policy) {
    xml.element(element, PercentCoding.encode(policy.text()));
  }
}
