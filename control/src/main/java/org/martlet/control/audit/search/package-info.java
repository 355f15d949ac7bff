/// Searches the audit log: the files of this process, and through it those of a whole cluster.
/// The package above writes them; the proxy decides who may search.
@NullMarked
package org.martlet.control.audit.search;

import org.jspecify.annotations.NullMarked;
