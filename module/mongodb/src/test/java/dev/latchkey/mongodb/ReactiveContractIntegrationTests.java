package dev.latchkey.mongodb;

import com.mongodb.reactivestreams.client.MongoClient;
import org.springframework.boot.mongodb.autoconfigure.MongoReactiveAutoConfiguration;
import org.springframework.context.ApplicationContext;
import reactor.core.publisher.Mono;

final class ReactiveContractIntegrationTests extends MongoContract {

  @Override
  Class<?> bootConfiguration() {
    return MongoReactiveAutoConfiguration.class;
  }

  @Override
  protected void login(ApplicationContext context) {
    MongoClient client = context.getBean(MongoClient.class);
    Mono.from(client.getDatabase("shop").getCollection("items").countDocuments()).block();
  }
}
