package dev.latchkey.proof.manual.training;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;

/** Has each kind of query that startup validates. */
public interface Members extends JpaRepository<Member, Long> {

  List<Member> findByEmail(String email);

  List<Member> named(String email);

  @Query("select m from Member m where m.email in :emails")
  List<Member> among(List<String> emails);
}
