/** Auto-configuration of certificates: their properties, their SSL bundles, and their status. */
@NullMarked
package dev.latchkey.certificates.autoconfigure;

import org.jspecify.annotations.NullMarked;
