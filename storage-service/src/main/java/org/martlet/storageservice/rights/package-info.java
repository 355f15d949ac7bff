/// Decides what a [Principal] may do. [AccessDecider] is the only place that does: it knows neither
/// who vouches for the principal (`auth`) nor which API the request came through.
@NullMarked
package org.martlet.storageservice.rights;

import org.jspecify.annotations.NullMarked;
