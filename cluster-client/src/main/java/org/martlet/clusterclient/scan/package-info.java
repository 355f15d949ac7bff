/// Reads all records of a cluster by the page, to check its listings or to rebuild them. It decides
/// nothing: that is in `jobs/fsck` and `background/rebuild`.
@NullMarked
package org.martlet.clusterclient.scan;

import org.jspecify.annotations.NullMarked;
