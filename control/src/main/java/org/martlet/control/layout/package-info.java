/// The cluster's record: its machines and disks as they shall be, and the builders of the rings as
/// they are (ADR 27). The difference between the two is what is pending.
///
/// This package decides and has the file format; it opens no connection. `cluster` stores the
/// record and brings it to every machine, and `change` carries it out.
@NullMarked
package org.martlet.control.layout;

import org.jspecify.annotations.NullMarked;
