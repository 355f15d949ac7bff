/// `martlet mirror`: watches and steers replication through the admin API. Owners set it up through
/// the S3 and Swift APIs.
@NullMarked
package org.martlet.cli.mirror;

import org.jspecify.annotations.NullMarked;
