package org.martlet.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The tenants of this class come from the [SharedCluster] that encrypts all objects.
/// `-Dshared.encrypted=true` does that for every class.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Encrypted {}
