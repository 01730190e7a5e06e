package dev.latchkey.jpa.mapping;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Basic;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;

/** Enhanced by {@link LazyAttributeTests} before it is loaded, as Hibernate's plugins do. */
@Entity
class Note {

  @Id Long id;

  String title;

  @Basic(fetch = FetchType.LAZY)
  @Encrypted(
      value = "customers",
      index = @BlindIndex(attribute = "authorIndex", keyset = "customers-index"))
  String author;

  byte[] authorIndex;

  @Basic(fetch = FetchType.LAZY)
  @Encrypted(
      value = "customers",
      index = @BlindIndex(attribute = "subjectIndex", keyset = "customers-index"))
  String subject;

  @Basic(fetch = FetchType.LAZY)
  byte[] subjectIndex;

  Note() {}

  Note(long id, String author, String subject) {
    this.id = id;
    this.author = author;
    this.subject = subject;
  }

  void setTitle(String title) {
    this.title = title;
  }

  String author() {
    return author;
  }

  void setAuthor(String author) {
    this.author = author;
  }

  void setSubject(String subject) {
    this.subject = subject;
  }
}
