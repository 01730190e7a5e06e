package dev.latchkey.benchmarks.tenants;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;

/** A customer whose ID includes its tenant. */
@Entity(name = "Customer")
@IdClass(TenantCustomer.Key.class)
public class TenantCustomer {

  record Key(int tenant, long id) {}

  @Id int tenant;
  @Id long id;

  @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
  String email = "";
}
