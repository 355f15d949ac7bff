/// Rules by which the cluster removes or moves a container's objects: their content, their
/// stored form, and which objects are due when.
///
/// Not here: the form in which users write them (`proxy-server`, `s3.lifecycle`), the search for
/// due rows (`container-server`), and the removal of objects (`replicator`).
///
/// Invariant: a program that does not understand all of a rule applies none of it.
@NullMarked
package org.martlet.common.lifecycle;

import org.jspecify.annotations.NullMarked;
