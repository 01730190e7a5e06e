package dev.latchkey.datajdbc;

import dev.latchkey.key.live.internal.AbsentKeysets;
import dev.latchkey.key.rotation.internal.RotationService;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Creates the keysets whose rows startup could not read, before a transaction takes its connection.
 * At the first use of a key, the transaction may hold the only connection of the pool.
 */
final class PostponedKeysets implements TransactionExecutionListener, SmartInitializingSingleton {

  private final ObjectProvider<RotationService> rotation;
  private volatile @Nullable AbsentKeysets absent;

  PostponedKeysets(ObjectProvider<RotationService> rotation) {
    this.rotation = rotation;
  }

  @Override
  public void afterSingletonsInstantiated() {
    rotation.ifAvailable(each -> absent = each.registry().absent());
  }

  @Override
  public void beforeBegin(TransactionExecution transaction) {
    AbsentKeysets keysets = absent;
    if (keysets != null) {
      keysets.createBeforeUse(Set.of());
    }
  }
}
