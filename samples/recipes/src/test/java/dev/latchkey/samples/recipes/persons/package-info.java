/** Gives each person a key, whose deletion erases the events of that person. */
@NullMarked
package dev.latchkey.samples.recipes.persons;

import org.jspecify.annotations.NullMarked;
