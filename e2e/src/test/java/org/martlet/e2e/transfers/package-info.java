/// Uploads and downloads that meet a fault in their middle, on a cluster made by `martlet cluster`.
@NullMarked
package org.martlet.e2e.transfers;

import org.jspecify.annotations.NullMarked;
