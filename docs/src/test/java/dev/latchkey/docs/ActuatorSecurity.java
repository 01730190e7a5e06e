package dev.latchkey.docs;

import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.SecurityFilterChain;

@Configuration(proxyBeanMethods = false)
class ActuatorSecurity {

  @Bean
  @Order(1)
  SecurityFilterChain actuator(HttpSecurity http) {
    // the default forwards to /error, which a form login would answer with a redirect
    AuthenticationEntryPoint challenge =
        (request, response, ex) -> {
          response.setHeader("WWW-Authenticate", "Basic realm=\"rotation\"");
          response.setStatus(401);
        };
    return http.securityMatcher(EndpointRequest.to("rotation"))
        .authorizeHttpRequests(requests -> requests.anyRequest().hasRole("OPERATOR"))
        .httpBasic(basic -> basic.authenticationEntryPoint(challenge))
        .csrf(csrf -> csrf.ignoringRequestMatchers(EndpointRequest.to("rotation")))
        .build();
  }
}
