/// The job that copies or verifies the buckets of a remote. One proxy lists the source and cuts it
/// into ranges of names (`Cutter`). All proxies take ranges (`Shift`), and work through them
/// (`RangeWork`). Each of these is a turn of the `Runner`, and may be repeated.
///
/// How one name is copied is in `storage-service`; the plan, with users and settings, is in `cli`.
@NullMarked
package org.martlet.jobs.imports;

import org.jspecify.annotations.NullMarked;
