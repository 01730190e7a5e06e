package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Messages, saved migrations and samples name these pages, sections and step numbers. If you move
 * or rename one of them, change the text that names it.
 */
class StableAddressesTests {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fields/converters.md",
        "fields/existing-rows.md#1-prepare-the-table",
        "fields/existing-rows.md#2-write-plaintext",
        "fields/existing-rows.md#3-move-the-constraints",
        "fields/existing-rows.md#4-encrypt",
        "fields/existing-rows.md#5-refuse-plaintext",
        "fields/existing-rows.md#6-remove-the-old-plaintext",
        "fields/existing-rows.md#columns-that-the-command-leaves-out",
        "fields/existing-rows.md#the-way-back",
        "fields/existing-rows.md#with-a-second-column",
        "fields/unique-indexes.md",
        "operate/backup.md",
        "operate/compromise.md",
        "operate/destroy.md#remove-a-keyset",
        "reference/errors.md#injection-points",
        "reference/errors.md#lookups",
        "reference/errors.md#property-names",
        "reference/modules.md",
        "reference/testing.md",
        "start/several-applications.md",
        "start/workers.md",
        "stores/aws-kms.md",
        "stores/database.md#create-the-table",
        "stores/moving.md"
      })
  void hasEachAddressThatTheProductNames(String address) {
    String[] parts = address.split("#", 2);

    assertThat(Page.DOCS.resolve(parts[0])).isNotEmptyFile();
    if (parts.length == 2) {
      assertThat(Page.of("docs/" + parts[0]).anchors()).contains(parts[1]);
    }
  }
}
