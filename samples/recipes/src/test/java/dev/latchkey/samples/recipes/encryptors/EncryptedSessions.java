package dev.latchkey.samples.recipes.encryptors;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.security.KeysetEncryptors;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;
import org.springframework.security.crypto.encrypt.BytesEncryptor;

@Configuration(proxyBeanMethods = false)
class EncryptedSessions {

  @Bean
  ConversionService springSessionConversionService(
      @RotatingKey("data") KeysetEncryptors encryptors) {
    BytesEncryptor attributes = encryptors.bytes("spring_session");
    var serializer = new SerializingConverter();
    var deserializer = new DeserializingConverter();
    var conversion = new GenericConversionService();
    conversion.addConverter(
        Object.class, byte[].class, value -> attributes.encrypt(serializer.convert(value)));
    conversion.addConverter(
        byte[].class, Object.class, stored -> deserializer.convert(attributes.decrypt(stored)));
    return conversion;
  }
}
