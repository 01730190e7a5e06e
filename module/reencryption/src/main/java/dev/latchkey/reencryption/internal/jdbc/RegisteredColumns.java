package dev.latchkey.reencryption.internal.jdbc;

import java.util.List;

/** Knows the columns that are counted before a key is disabled or destroyed. */
public interface RegisteredColumns {

  List<RegisteredColumn> columnsOf(String keyset);
}
