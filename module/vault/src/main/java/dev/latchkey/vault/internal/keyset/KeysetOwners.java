package dev.latchkey.vault.internal.keyset;

import dev.latchkey.vault.internal.client.ReadProof;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the owners of a keyset in the folders below {@code mount/path}. The printed policy does not
 * allow that, but the token of a development server does.
 */
record KeysetOwners(VaultConnection connection, String mount, String path) {

  private static final Pattern FOLDER_OF_OWNER = Pattern.compile("[\\w-]+/");

  /** Returns the owners; empty if a folder may not be listed, or the list may be out of date. */
  Optional<List<String>> of(String keyset) {
    ReadProof proof = connection.proofs().current();
    Optional<List<String>> folders = proof.proves() ? list(path, proof) : Optional.empty();
    if (folders.isEmpty()) {
      return Optional.empty();
    }
    List<String> owners = new ArrayList<>();
    for (String each : folders.get().stream().filter(FOLDER_OF_OWNER.asMatchPredicate()).toList()) {
      String owner = each.substring(0, each.length() - 1);
      Optional<List<String>> documents = list(path + "/" + owner, proof);
      if (documents.isEmpty()) {
        return Optional.empty();
      }
      if (documents.get().contains(keyset)) {
        owners.add(owner);
      }
    }
    return Optional.of(owners);
  }

  /** Vault answers 404 for a folder without entries. */
  private Optional<List<String>> list(String folder, ReadProof proof) {
    String api = mount + "/metadata/" + folder;
    VaultAnswer answer = connection.get(api, "list=true", proof.index(), ResponseLimit.METADATA);
    if (answer.isOutage()) {
      throw connection.errors("list " + api, api, "", "list").of(answer);
    }
    return answer.status() == 200 || answer.isNotFound()
        ? Optional.of(
            answer.body().at("/data/keys").valueStream().map(it -> it.asString("")).toList())
        : Optional.empty();
  }
}
