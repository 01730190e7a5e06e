package dev.latchkey.docs;

import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.security.config.annotation.web.configuration.WebSecurityCustomizer;

@Configuration(proxyBeanMethods = false)
@Profile("dev")
class OpenRotation {

  @Bean
  WebSecurityCustomizer withoutLogin() {
    return web -> web.ignoring().requestMatchers(EndpointRequest.to("rotation"));
  }
}
