package dev.latchkey.mongodb;

import com.mongodb.client.MongoClient;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.context.ApplicationContext;

final class BlockingContractIntegrationTests extends MongoContract {

  @Override
  Class<?> bootConfiguration() {
    return MongoAutoConfiguration.class;
  }

  @Override
  protected void login(ApplicationContext context) {
    context.getBean(MongoClient.class).getDatabase("shop").getCollection("items").countDocuments();
  }
}
