<?xml version="1.0" encoding="UTF-8"?>
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%level [%thread] %message%n</pattern>
    </encoder>
  </appender>
  <logger name="dev.latchkey" level="${model.log:-ERROR}"/>
  <root level="ERROR">
    <appender-ref ref="console"/>
  </root>
</configuration>
