package dev.latchkey.jpa.mapping;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MapKey;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DiscriminatorFormula;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.Generated;
import org.hibernate.annotations.GeneratedColumn;
import org.hibernate.annotations.SQLDelete;
import org.hibernate.annotations.SQLInsert;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.annotations.SQLSelect;
import org.hibernate.annotations.SQLUpdate;
import org.hibernate.annotations.SourceType;
import org.hibernate.annotations.Subselect;
import org.hibernate.annotations.UpdateTimestamp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** SQL in a mapping may pass a ciphertext on, but cannot compute with it or generate one. */
@Tag("slow")
class SqlInMappingsTests {

  @MappedSuperclass
  static class WithMail {
    @Id Long id = 1L;

    @Encrypted("customers")
    String mail = "a@example.com";
  }

  @Entity
  static class WithFormula extends WithMail {
    @Formula("upper(mail)")
    String upper;
  }

  @Entity
  static class WithGeneratedColumn extends WithMail {
    @GeneratedColumn("lower(mail)")
    String lower;
  }

  @Entity
  @SQLRestriction("mail is not null and mail <> ''")
  static class WithRestriction extends WithMail {}

  @Entity(name = "Inserting")
  @SQLInsert(sql = "insert into inserting (mail, id) values (lower(?), ?)")
  static class WithInsert extends WithMail {}

  @Entity(name = "Updating")
  @SQLUpdate(sql = "update updating set mail = lower(?) where id = ?")
  static class WithUpdate extends WithMail {}

  @Entity
  static class WithOrder extends WithMail {
    @OneToMany
    @OrderBy("id, mail desc")
    List<WithOrder> others;
  }

  @Entity(name = "Deleting")
  @SQLDelete(sql = "update deleting set mail = concat(mail, '.deleted') where id = ?")
  static class WithDelete extends WithMail {}

  @Entity
  @DiscriminatorFormula("case when mail like '%.org' then 'Club' else 'Firm' end")
  static class WithDiscriminator extends WithMail {}

  @Entity
  @FilterDef(name = "clubs", defaultCondition = "mail like '%.org'")
  static class WithFilteredCollection extends WithMail {
    @OneToMany
    @Filter(name = "clubs")
    List<WithFilteredCollection> others;
  }

  @Entity
  static class WithDatabaseTime extends WithMail {
    @UpdateTimestamp(source = SourceType.DB)
    @Encrypted("customers")
    Instant changed;
  }

  @Entity
  static class WithGeneratedValue extends WithMail {
    @Generated(sql = "'none'")
    @Encrypted("customers")
    String code;
  }

  @Entity
  static class WithComputedValue extends WithMail {
    @GeneratedColumn("id + 1")
    @Encrypted("customers")
    String code;
  }

  @Entity
  static class WithFunctionInACast extends WithMail {
    @ColumnTransformer(read = "cast(lower(code) as varchar)")
    @Encrypted("customers")
    String code;
  }

  @Entity(name = "Referring")
  static class WithSubquery extends WithMail {
    @Formula("(select r.mail from referring r where r.id = 1)")
    String first;
  }

  @Entity
  static class WithGeneratedLength extends WithMail {
    @Generated(sql = "length(mail)")
    Integer length;
  }

  @Embeddable
  record Site(@Encrypted("customers") String street) {}

  @Entity
  static class WithEmbeddedOrder extends WithMail {
    Site site;

    @OneToMany
    @OrderBy("site")
    List<WithEmbeddedOrder> others;
  }

  @Entity(name = "Source")
  static class Source extends WithMail {}

  @Entity
  @Subselect("select id from source where mail like '%.org'")
  static class Filtering {
    @Id Long id;
  }

  @Entity
  @Subselect("select s.id, s.mail as address from source s")
  static class Showing {
    @Id Long id;
    String address;
  }

  @Test
  void failsStartupWhenAQueryUsesTheColumnOfAnotherEntity() {
    assertThat(refusal(Entities.with(Source.class, Filtering.class)))
        .hasMessageContaining("@Subselect would compute");
    assertThat(refusal(Entities.with(Source.class, Showing.class)))
        .hasMessageContaining("would read its ciphertext as the value");
  }

  @Entity(name = "Lowering")
  @SQLSelect(sql = "select id, lower(mail) as mail from lowering where id = ?")
  static class WithLoader extends WithMail {}

  @Entity(name = "Loading")
  @SQLSelect(sql = "select id, mail from loading where id = ? and mail is not null")
  static class Loading extends WithMail {}

  @Test
  void loadsWithAQueryThatSelectsTheColumn() {
    run(
        Entities.with(Loading.class),
        application -> {
          application.save(new Loading());
          application.inTransaction(session -> session.find(Loading.class, 1L).mail = "b");

          assertThat(application.find(Loading.class, 1L).mail).isEqualTo("b");
        });
  }

  @Entity
  @SQLRestriction("mail like 'lk:%' and mail <> 'erased'")
  static class WithMarkerAndComparison extends WithMail {}

  @Entity
  static class WithOwnFunction extends WithMail {

    @Formula("is_present(mail)")
    boolean isPresent;
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void warnsAndStartsWhenSqlThatOnlyReadsIsNotRecognized(CapturedOutput output) {
    Entities.with(WithOwnFunction.class).run(context -> assertThat(context).hasNotFailed());

    assertThat(output)
        .containsPattern(
            "@Formula uses the column of \\S+mail in SQL that Latchkey does not recog");
  }

  static Stream<Arguments> computing() {
    return Stream.of(
        arguments(WithMarkerAndComparison.class, "@SQLRestriction would compute"),
        arguments(WithLoader.class, "@SQLSelect would compute"),
        arguments(WithSubquery.class, "@Formula would compute"),
        arguments(WithGeneratedLength.class, "@Generated would compute"),
        arguments(WithEmbeddedOrder.class, "@OrderBy of"),
        arguments(WithFormula.class, "@Formula would compute"),
        arguments(WithGeneratedColumn.class, "@GeneratedColumn would compute"),
        arguments(WithRestriction.class, "@SQLRestriction would compute"),
        arguments(WithInsert.class, "@SQLInsert would compute"),
        arguments(WithUpdate.class, "@SQLUpdate would compute"),
        arguments(WithDelete.class, "@SQLDelete would compute"),
        arguments(WithDiscriminator.class, "@DiscriminatorFormula would compute"),
        arguments(WithFilteredCollection.class, "@Filter would compute"),
        arguments(WithOrder.class, "@OrderBy of"),
        arguments(WithDatabaseTime.class, "the database generates its value"),
        arguments(WithGeneratedValue.class, "the database generates its value"),
        arguments(WithComputedValue.class, "the database generates its value"),
        arguments(WithFunctionInACast.class, "@ColumnTransformer does more than cast"));
  }

  @ParameterizedTest
  @MethodSource("computing")
  void failsStartupWhenSqlWouldSeeOrMakePlaintext(Class<?> entity, String reason) {
    assertThat(refusal(Entities.with(entity)))
        .hasMessageContaining("cannot be encrypted: " + reason);
  }

  @Entity
  static class WithBoundKey {
    @Id Long id;

    @Encrypted(value = "customers", bindTo = "id")
    String code;

    @OneToMany
    @MapKey(name = "code")
    Map<String, WithBoundKey> others;
  }

  @Test
  void failsStartupWhenTheKeyOfAMapIsReadWithoutItsRow() {
    assertThat(refusal(Entities.with(WithBoundKey.class)))
        .hasMessageContaining("code cannot be bound to id: it is the key of");
  }

  @Entity(name = "Passing")
  @SQLDelete(sql = "update passing set mail = null where id = ?")
  @SQLRestriction("mail is not null and id <> length('mail')")
  @SQLInsert(sql = "insert into passing (mail, id) values (cast(? as varchar), ?)")
  @SQLUpdate(sql = "update passing set mail = coalesce(?, mail) where id = ?")
  static class Passing extends WithMail {
    @Formula("(select count(*) from passing p where p.mail like 'lk:%')")
    int encrypted;

    @Formula("(select count(p.mail) from passing p where p.mail is not null)")
    int known;

    @Formula("mail is null")
    boolean isAnonymous;

    @Formula("case when left(mail, 3) = 'lk:' then '****' else right(mail, 4) end")
    String masked;

    @Formula("coalesce(mail, concat(id, '')) is not null")
    boolean isReachable;
  }

  @Entity(name = "Casting")
  static class Casting {
    @Id Long id = 1L;

    @ColumnTransformer(write = "?::varchar(80)", read = "CAST(code AS character varying)")
    @Encrypted("customers")
    String code = "short";

    @Generated(writable = true)
    @Encrypted(value = "customers", bindTo = "id")
    String reread = "value";
  }

  @Test
  void runsSqlThatPassesCiphertextsOn() {
    run(
        Entities.with(Passing.class, Casting.class),
        application -> {
          application.save(new Passing());
          application.save(new Casting());
          application.inTransaction(session -> session.find(Passing.class, 1L).mail = "b");

          assertThat(application.find(Passing.class, 1L))
              .extracting(
                  each -> each.mail,
                  each -> each.encrypted,
                  each -> each.isAnonymous,
                  each -> each.isReachable,
                  each -> each.masked)
              .containsExactly("b", 1, false, true, "****");
          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session -> session.find(Casting.class, 1L).code = "long".repeat(9))))
              .hasMessageContaining("@ColumnTransformer changes a ciphertext of 95 characters");
          assertThat(application.find(Casting.class, 1L))
              .extracting(each -> each.code, each -> each.reread)
              .containsExactly("short", "value");
        });
  }
}
