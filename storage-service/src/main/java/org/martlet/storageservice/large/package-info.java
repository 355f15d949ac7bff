/// Objects that consist of others: static ones with a list of segments, dynamic ones with a prefix.
/// [LargeObjects] creates static ones, [StaticLargeObjects] and [DynamicLargeObjects] read them
/// piece by piece.
@NullMarked
package org.martlet.storageservice.large;

import org.jspecify.annotations.NullMarked;
