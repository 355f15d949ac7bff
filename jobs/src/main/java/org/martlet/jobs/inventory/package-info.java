/// Writes the reports of inventories: lists in gzip'ed CSV files, and a manifest that names them.
///
/// The lists of a bucket may take hours, and no machine lives forever. So an object of the
/// cluster's own account notes how far a report is, and every change of it is exclusive: if two
/// machines write the same report, only one gets further.
///
/// Invariant: the manifest comes last. Files without one belong to no report. A program that does
/// not understand all of an inventory writes no report for it.
@NullMarked
package org.martlet.jobs.inventory;

import org.jspecify.annotations.NullMarked;
