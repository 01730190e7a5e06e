package dev.latchkey.proof.model;

import java.util.Locale;

/** The entities of the application. */
enum Table {
  CUSTOMER(Customer.class),
  INVOICE(Invoice.class);

  final Class<? extends Row> entity;

  Table(Class<? extends Row> entity) {
    this.entity = entity;
  }

  Row newRow(long id) {
    return this == CUSTOMER ? new Customer(id) : new Invoice(id);
  }

  /** The column of its encrypted value. */
  Column value() {
    return this == CUSTOMER ? Column.EMAIL : Column.IBAN;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
