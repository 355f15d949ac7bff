package org.martlet.e2e;

import org.junit.jupiter.api.Tag;

@Encrypted
@Tag("long")
class EncryptedJcloudsIT extends JcloudsIT {}
