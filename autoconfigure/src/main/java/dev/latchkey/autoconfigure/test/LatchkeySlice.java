package dev.latchkey.autoconfigure.test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * The auto-configurations that a test slice gets, and each test with {@code @LatchkeyTest}. Each
 * module lists its own in {@code
 * META-INF/spring/dev.latchkey.autoconfigure.test.LatchkeySlice.imports}.
 */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration
class LatchkeySlice {}
