package org.martlet.e2e.s3;

import org.junit.jupiter.api.Tag;
import org.martlet.e2e.Encrypted;

@Encrypted
@Tag("long")
class EncryptedS3ProgramsIT extends S3ProgramsIT {}
