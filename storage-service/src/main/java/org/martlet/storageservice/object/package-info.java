/// Objects in storage. [Objects] is the interface of every layer, and [PlainObjects] is the lowest
/// one. Its many files belong together: bodies, versions and registers such as tags and ACLs are
/// all read and written through the same few classes.
@NullMarked
package org.martlet.storageservice.object;

import org.jspecify.annotations.NullMarked;
