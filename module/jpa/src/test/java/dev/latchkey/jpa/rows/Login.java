package dev.latchkey.jpa.rows;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;

/** An entity that is found by its encrypted address. */
@Entity(name = "login")
class Login {

  static final String TABLE =
      "create table login (id bigint primary key, email text, email_index bytea)";

  @Id long id;

  @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
  String email = "";

  static Login of(long id, String email) {
    Login login = new Login();
    login.id = id;
    login.email = email;
    return login;
  }

  static void saveFirst(int rows, Application application) {
    application.inTransaction(
        session -> {
          for (int id = 1; id <= rows; id++) {
            session.persist(of(id, id + "@x"));
          }
        });
  }

  static List<Long> search(String email, Application application) {
    return application
        .factory()
        .fromSession(
            it ->
                it.createQuery("select id from login where email = ?1", Long.class)
                    .setParameter(1, email)
                    .list());
  }
}
