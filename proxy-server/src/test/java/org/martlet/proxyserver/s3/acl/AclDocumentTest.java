package org.martlet.proxyserver.s3.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.martlet.common.http.Headers;
import org.martlet.proxyserver.s3.error.S3Exception;
import org.martlet.proxyserver.s3.listing.Owner;
import org.martlet.storageservice.rights.ContainerAcl;

class AclDocumentTest {
  private static final Owner OWNER = new Owner("AUTH_test", "AUTH_test");
  private static final List<String> ELEMENTS =
      List.of(
          ".r:*",
          ".rlistings",
          ".s3:.r:*",
          ".authenticated",
          ".r:.example.com",
          ".r:-bad.example.com",
          "test:reader",
          "other",
          ".s3:other",
          ".s3:.authenticated",
          "a b",
          "M%C3%BCller:x",
          "<&\">");
  private static final String GRANT =
      "<AccessControlPolicy><AccessControlList><Grant><Grantee>%s</Grantee>"
          + "<Permission>%s</Permission></Grant></AccessControlList></AccessControlPolicy>";

  private static Set<String> elements(String acl) {
    Set<String> elements = new TreeSet<>(Arrays.asList(acl.split(",")));
    elements.remove("");
    return elements;
  }

  private static byte[] bytes(String document) {
    return document.getBytes(StandardCharsets.UTF_8);
  }

  private static Access read(String grantee, String permission) {
    return new AclDocument(OWNER, true)
        .read(bytes(GRANT.formatted(grantee, permission)), Access.NONE);
  }

  /// Whatever Swift's API has set.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void whatIsWrittenGivesTheSameRightsWhenItComesBack(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 500; i++) {
      List<String> read = new ArrayList<>(ELEMENTS);
      read.removeIf(element -> random.nextInt(3) > 0);
      List<String> write = new ArrayList<>(ELEMENTS.subList(6, ELEMENTS.size()));
      write.removeIf(element -> random.nextInt(3) > 0);
      if (random.nextInt(4) == 0) {
        write.add(".r:*");
      }
      Access access = new Access(String.join(",", read), String.join(",", write));
      AclDocument document = new AclDocument(OWNER, true);
      Access again = document.read(document.write(access, true).bytes(), access);
      assertThat(elements(again.read())).isEqualTo(elements(access.read()));
      assertThat(elements(again.write())).isEqualTo(elements(access.write()));
      ContainerAcl before = ContainerAcl.parse(access.read());
      ContainerAcl after = ContainerAcl.parse(again.read());
      for (String from : new String[] {"http://bad.example.com/", "http://a.example.com/", "-"}) {
        assertThat(after.allowsReferrer(from)).isEqualTo(before.allowsReferrer(from));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void aDamagedDocumentIsReadOrRefused(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    AclDocument document = new AclDocument(OWNER, random.nextBoolean());
    Access access = new Access(String.join(",", ELEMENTS), "");
    byte[] good = document.write(access, true).bytes();
    for (int i = 0; i < 1000; i++) {
      byte[] bad =
          Arrays.copyOf(good, random.nextInt(4) == 0 ? random.nextInt(good.length) : good.length);
      for (int change = random.nextInt(4); change >= 0 && bad.length > 0; change--) {
        bad[random.nextInt(bad.length)] = (byte) random.nextInt(32, 128);
      }
      try {
        document.read(bad, access);
      } catch (S3Exception refusal) {
        assertThat(refusal.code().status()).isBetween(400, 501);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<ID>a,.r:*</ID> | READ | InvalidArgument",
        "<ID>.r:*</ID> | WRITE | InvalidArgument",
        "<ID>.x:y</ID> | READ | InvalidArgument",
        "<ID></ID> | READ | MalformedACLError",
        "<ID>a</ID> | FULL_CONTROL | NotImplemented",
        "<ID>a</ID> | READ_ACP | NotImplemented",
        "<ID>a</ID> | ALL | MalformedACLError",
        "<EmailAddress>a@example.com</EmailAddress> | READ | NotImplemented",
        "<URI>http://acs.amazonaws.com/groups/s3/LogDelivery</URI> | WRITE | NotImplemented",
        "<URI>x</URI><ID>a</ID> | READ | MalformedACLError",
      })
  void whatIsNotUnderstoodIsRefused(String grantee, String permission, String code) {
    assertThat(
            catchThrowableOfType(S3Exception.class, () -> read(grantee, permission)).code().text())
        .isEqualTo(code);
  }

  @Test
  void publicReadWriteOfAnObjectIsShownAndCanBeSentBack() {
    String stored =
        AclFields.ofObject(Headers.of("x-amz-acl", "public-read-write"), OWNER).orElseThrow();
    AclDocument document = new AclDocument(OWNER, false);
    byte[] shown = document.write(Access.ofObject(stored), false).bytes();
    assertThat(shown)
        .asString(StandardCharsets.UTF_8)
        .contains(
            "AllUsers</URI></Grantee><Permission>READ<",
            "AllUsers</URI></Grantee><Permission>WRITE<")
        .doesNotContain(".w:");
    assertThat(document.read(shown, Access.NONE).forObject()).isEqualTo(stored);
    assertThat(ContainerAcl.parse(stored).allowsReferrer(null)).isTrue();
    assertThat(ContainerAcl.parse(new Access("", ".r:*").forObject()).allowsReferrer(null))
        .isFalse();
  }

  @Test
  void theOwnerNeedsNoRightAndStaysTheOwner() {
    assertThat(read("<ID>AUTH_test</ID>", "WRITE_ACP")).isEqualTo(new Access("", ""));
    String other = "<AccessControlPolicy><Owner><ID>x</ID></Owner></AccessControlPolicy>";
    assertThat(
            catchThrowableOfType(
                    S3Exception.class,
                    () -> new AclDocument(OWNER, true).read(bytes(other), Access.NONE))
                .code()
                .status())
        .isEqualTo(403);
  }
}
