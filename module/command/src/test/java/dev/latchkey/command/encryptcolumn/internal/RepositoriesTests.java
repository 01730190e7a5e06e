package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;

class RepositoriesTests {

  @Test
  void namesOnlyTheMethodsThatCiphertextsBreak() throws Exception {
    Path classes = Path.of(Club.class.getResource("Club.class").toURI()).getParent();

    assertThat(EncryptedAttributes.in(List.of(classes), new StandardEnvironment()))
        // the other versions of Member and Visit map the same tables
        .filteredOn(each -> !each.name().matches(".+Member.email|TimedVisit.began"))
        .flatMap(each -> each.brokenMethods())
        .map(
            each ->
                each.sentence().replace(each.willFail() ? " will stop working: it" : ": it", ""))
        .containsExactlyInAnyOrder(
            "Members.findAllByOrderByIdAscEmailDesc sorts or groups by email",
            "Members.existsByIdAndEmailEndingWith compares email with a pattern or a range",
            "Members.search compares email with a pattern or a range",
            "Members.perEmail sorts or groups by email",
            "Members.login compares the column of email in SQL, which Latchkey refuses for plaintext",
            "Visits.findByMember_EmailContaining compares email with a pattern or a range",
            "Members.emails may go wrong selects the column of email in SQL, which returns ciphertexts",
            "Members.change writes the column of email in SQL, which Latchkey refuses for plaintext",
            "Roster.reachable may go wrong uses the column of email in SQL, which sees ciphertexts",
            "Roster.findByEmailContaining may go wrong compares email with a pattern or a range",
            "Visits.latest sorts or groups by began",
            "Visits.planned sorts or groups by email",
            "Visits.findByBegan searches by began, which has no blind index that this query can use");
  }

  @Test
  void namesOnlyTheSqlThatOmitsANextColumn() throws Exception {
    Path classes = Path.of(Club.class.getResource("Club.class").toURI()).getParent();

    assertThat(EncryptedAttributes.in(List.of(classes), new StandardEnvironment()))
        .flatMap(each -> each.brokenMethods())
        .map(each -> each.sentence())
        .filteredOn(each -> each.contains("next column"))
        .singleElement()
        .asString()
        .startsWith("Members.erase writes");
  }
}
