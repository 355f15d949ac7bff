package org.martlet.storageservice.large;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.martlet.common.http.Body;
import org.martlet.common.http.Headers;
import org.martlet.common.model.ObjectPath;
import org.martlet.common.protocol.Attributes;
import org.martlet.storageservice.object.Found;
import org.martlet.storageservice.seal.Encryption;

class ContentStorageTest {
  @Test
  void aStoredManifestWithClearPartsIsNotShownAsEncrypted() throws IOException {
    Headers attributes = new Headers();
    Resources.readLines(Resources.getResource("golden/partly-clear-manifest-1.txt"), UTF_8).stream()
        .map(line -> line.split(": "))
        .forEach(field -> attributes.add(field[0], field[1]));

    assertThat(attributes.get(Attributes.SLO_ENCRYPTION)).isEqualTo(ContentStorage.PARTLY_CLEAR);
    assertThat(shown(attributes)).isEqualTo(Encryption.NONE);
    assertThat(shown(attributes.remove(Attributes.SLO_ENCRYPTION)))
        .isEqualTo(Encryption.SERVER_KEY);
  }

  /// The encryption that clients see of an encrypted manifest with these attributes.
  private static Encryption shown(Headers attributes) {
    ObjectPath path = ObjectPath.object("AUTH_test", "b", "k");
    return ContentStorage.encryptionOf(
        new Found(
            Found.Result.WHOLE, attributes, Body.empty(), path, false, Encryption.SERVER_KEY));
  }
}
