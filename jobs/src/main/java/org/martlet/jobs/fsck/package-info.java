/// `martlet fsck`: holds records, rows, parts and fragments against each other, beside clients.
/// Whatever looks wrong is read again before it is reported. Nothing here deletes.
@NullMarked
package org.martlet.jobs.fsck;

import org.jspecify.annotations.NullMarked;
