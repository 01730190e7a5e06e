package dev.latchkey.proof.advice.twin;

import dev.latchkey.proof.advice.schema.Trait;
import java.util.List;
import java.util.Locale;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.query.AuditEntity;
import org.jspecify.annotations.Nullable;

/** What the table accepts, rejects and finds. Nothing is committed. */
record Requests(Comparison comparison) {

  private static final long UNUSED_ID = 900_000;

  /** Searches for a customer, and registers others who resemble it. */
  void around(String who, Customer customer) {

    String email = customer.email();
    Customer stranger = Customer.numbered(UNUSED_ID);
    Customer namesake = stranger.with("email", email);
    Customer copy = customer.with("id", UNUSED_ID);

    spelled(null, who, copy);
    spelled(null, who + " in upper case", copy.with("email", email.toUpperCase(Locale.ROOT)));
    spelled(
        Caveat.ACCENTS, who + " with an accent", copy.with("email", email.replaceFirst("e", "é")));
    spelled(Caveat.TRAILING_SPACES, who + " with a space", copy.with("email", email + " "));
    register(Caveat.PREFIX, who + " with a suffix", copy.with("email", email + ".uk"));
    register(null, "the address of " + who, namesake);
    register(
        null,
        "the address in upper case of " + who,
        namesake.with("email", email.toUpperCase(Locale.ROOT)));
    register(null, "the phone of " + who, stranger.with("phone", customer.text("phone")));
    register(null, who + " in another city", namesake.with("city", "Ulm"));
    register(null, who + " in another group", namesake.with("team", "staff"));
    register(null, who + " in a similar group", namesake.with("team", "retired"));
    register(null, who + " as deleted", namesake.with("deleted", true));
    comparison.attempt(
        "swapping the address of " + who,
        (shop, session) -> {
          Customer other = Customer.numbered(2);
          shop.change(session, other, "email", email);
          return shop.change(session, customer, "email", other.email());
        });
    comparison.attempt("updating " + who, (shop, session) -> shop.updateByEmail(session, email));
    load(who, customer);
  }

  void load(String who, Customer customer) {
    comparison.attempt(
        "loading " + who,
        (shop, session) -> shop.describe(session.find(shop.type(), customer.id())));
    if (comparison.blueprint().has(Trait.ENVERS)) {
      comparison.attempt(
          "the history of " + who,
          (shop, session) -> {
            List<?> versions =
                AuditReaderFactory.get(session.unwrap(SessionImplementor.class))
                    .createQuery()
                    .forRevisionsOfEntity(shop.type(), true, true)
                    .add(AuditEntity.id().eq(customer.id()))
                    .getResultList();
            return versions.stream().map(shop::describe).toList();
          });
    }
  }

  /** An address that was given up finds no customer, and is free. */
  void formerAddress(String email) {
    spelled(null, "a former address", Customer.numbered(UNUSED_ID).with("email", email));
  }

  /** Values at the limits of the columns. */
  void limits() {
    Customer first = Customer.numbered(UNUSED_ID);
    register(Caveat.CHECK, "an address without @", first.with("email", "anne"));
    register(
        Caveat.LONGER_VALUES,
        "too long an address",
        first.with("email", "@".repeat(comparison.blueprint().email().length() + 1)));
    Customer second = Customer.numbered(UNUSED_ID + 1).with("email", first.email());
    for (String attribute : List.of("email", "phone", "team", "note")) {
      comparison.attempt(
          "registering twice without " + attribute,
          (shop, session) -> {
            shop.register(session, first.with(attribute, null));
            return shop.register(session, second.with(attribute, null));
          });
    }
  }

  private void spelled(@Nullable Caveat caveat, String who, Customer customer) {
    comparison.attemptUnless(
        caveat, "finding " + who, (shop, session) -> shop.findByEmail(session, customer.email()));
    register(caveat, who, customer);
  }

  private void register(@Nullable Caveat caveat, String who, Customer customer) {
    comparison.attemptUnless(
        caveat, "registering " + who, (shop, session) -> shop.register(session, customer));
  }
}
