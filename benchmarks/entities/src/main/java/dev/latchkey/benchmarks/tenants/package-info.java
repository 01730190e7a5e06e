/** An entity with a composite ID, apart from the packages that other benchmarks scan. */
@NullMarked
package dev.latchkey.benchmarks.tenants;

import org.jspecify.annotations.NullMarked;
