/// The one mapper between JSON and records.
///
/// Not here: the records. Each is in the lowest module that its writer and its readers share.
@NullMarked
package org.martlet.common.json;

import org.jspecify.annotations.NullMarked;
