package org.martlet.e2e;

import org.junit.jupiter.api.Tag;

@Encrypted
@Tag("clients")
class EncryptedJcloudsIT extends JcloudsIT {}
