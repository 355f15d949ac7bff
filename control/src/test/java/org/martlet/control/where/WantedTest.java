package org.martlet.control.where;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.model.ObjectPath;
import org.martlet.control.cluster.AccountNames;
import org.martlet.control.status.BucketOwners;

class WantedTest {
  private static final List<ObjectPath> BUCKETS =
      List.of(
          ObjectPath.container("AUTH_main", "chat"),
          ObjectPath.container("AUTH_main", "OLD_FILES"),
          ObjectPath.container("AUTH_main", "both"),
          ObjectPath.container("AUTH_photos", "both"),
          ObjectPath.container("AUTH_photos", "photos"),
          ObjectPath.container("AUTH_photos", "pictures"),
          ObjectPath.container("other", "logs"));

  private boolean complete = true;

  private Wanted read(String text) {
    return Wanted.read(
        text,
        new AccountNames(List.of("AUTH_")),
        new Wanted.Names() {
          @Override
          public boolean has(ObjectPath path) {
            return BUCKETS.stream()
                .anyMatch(one -> List.of(one, ObjectPath.account(one.account())).contains(path));
          }

          @Override
          public BucketOwners owners(String bucket) {
            return new BucketOwners(
                BUCKETS.stream()
                    .filter(one -> bucket.equals(one.container()))
                    .map(ObjectPath::account)
                    .toList(),
                complete);
          }
        });
  }

  @ParameterizedTest
  @CsvSource({
    "chat/a, /AUTH_main/chat/a",
    "/chat/a/b/, /AUTH_main/chat/a/b/",
    "chat/a/, /AUTH_main/chat/a/",
    "chat//lead, /AUTH_main/chat//lead",
    "s3://chat//, /AUTH_main/chat//",
    "main/chat//lead, /AUTH_main/chat//lead",
    "chat, /AUTH_main/chat",
    "s3://chat/, /AUTH_main/chat",
    "s3://pictures/2026/a.txt, /AUTH_photos/pictures/2026/a.txt",
    "s3a://chat/a%20b, /AUTH_main/chat/a%20b",
    "arn:aws:s3:::chat/a, /AUTH_main/chat/a",
    "https://s3.example.org:9000/chat/a%20b+c?X-Amz-Expires=60, /AUTH_main/chat/a b+c",
    "http://localhost:8080/v1/AUTH_main/chat/a, /AUTH_main/chat/a",
    "/v1/AUTH_main/chat/a, /AUTH_main/chat/a",
    "OLD_FILES/a, /AUTH_main/OLD_FILES/a",
    "main, /AUTH_main",
    "main/chat/, /AUTH_main/chat",
    "main/chat/a, /AUTH_main/chat/a",
    "main/gone/a, /AUTH_main/gone/a",
    "/main/both/a, /AUTH_main/both/a",
    "photos/cat.jpg, /AUTH_photos/photos/cat.jpg",
    "/photos/pictures/a, /AUTH_photos/pictures/a",
    "s3://photos/pictures/a, /AUTH_photos/photos/pictures/a",
    "AUTH_main/chat/a, /AUTH_main/chat/a",
    "/AUTH_lost/c/o, /AUTH_lost/c/o",
    "other/logs/a, /other/logs/a",
    ".users/keys/a, /.users/keys/a"
  })
  void aTextMeansWhatTheClusterHas(String text, String path) {
    assertThat(read(text).path()).hasToString(path);
    assertThat(read(text).unknown()).isEmpty();
  }

  @Test
  void aTextWithSeveralMeaningsGetsThemAllToChooseFrom() {
    assertThatThrownBy(() -> read("s3://both/a"))
        .hasMessageEndingWith("\n  /main/both/a\n  /photos/both/a");
    assertThatThrownBy(() -> read("photos/pictures/a"))
        .hasMessageEndingWith("\n  /photos/pictures/a\n  /photos/photos/pictures/a");
  }

  @Test
  void anUnknownNameIsSearchedAsItIsAndNamed() {
    assertThat(read("alias/chat/a").path()).hasToString("/alias/chat/a");
    assertThat(read("alias/chat/a").unknown())
        .startsWith("There is no bucket or account \"alias\".");
    assertThat(read("s3://main/chat/a").unknown()).startsWith("There is no bucket \"main\".");
    complete = false;
    assertThat(read("s3://none").unknown()).startsWith("No bucket \"none\" was found.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/", "s3://", "/AUTH_main//o", "http://host/%ff%"})
  void whatIsNoPathIsRefused(String text) {
    assertThatThrownBy(() -> read(text)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void anyTextIsReadOrRefusedWithItsName() {
    String[] pieces = {
      "/", "/", "s3://", "http://h", "v1", "AUTH_", "main", "chat", "%", ".", "\n"
    };
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String text =
          random
              .ints(random.nextInt(7), 0, pieces.length)
              .mapToObj(at -> pieces[at])
              .collect(Collectors.joining());
      try {
        assertThat(read(text).path().account()).isNotEmpty();
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal.getMessage()).startsWith(text + " ");
      }
    }
  }
}
