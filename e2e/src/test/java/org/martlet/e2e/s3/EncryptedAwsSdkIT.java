package org.martlet.e2e.s3;

import org.junit.jupiter.api.Tag;
import org.martlet.e2e.Encrypted;

@Encrypted
@Tag("clients")
class EncryptedAwsSdkIT extends AwsSdkIT {}
