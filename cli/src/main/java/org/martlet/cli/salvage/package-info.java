/// `martlet salvage`: writes the objects of disks as plain files, without a server. The object
/// server's package `salvage` finds records and stored bytes; this one decrypts and joins them.
@NullMarked
package org.martlet.cli.salvage;

import org.jspecify.annotations.NullMarked;
