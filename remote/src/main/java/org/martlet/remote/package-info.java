/// What another object store has, in types that serve both S3 and Swift. [Source] reads it; nothing
/// here can change it. The protocols are in the packages below, and the cluster's list of remotes
/// is in `storage-service`.
@NullMarked
package org.martlet.remote;

import org.jspecify.annotations.NullMarked;
