<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.latchkey</groupId>
    <artifactId>latchkey-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>latchkey-sql</artifactId>
  <name>Latchkey SQL</name>
  <description>Catalogs, dialects and DDL of databases, for Latchkey's other modules</description>

  <dependencies>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-core</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.latchkey</groupId>
          <artifactId>latchkey-test-support</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-test</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Mutation testing with quick tests only: see .ci/mutation. -->
      <id>mutation</id>
      <properties>
        <mutation.threshold>85</mutation.threshold>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.30.2</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <mutationThreshold>${mutation.threshold}</mutationThreshold>
              <thresholdPrecision>2</thresholdPrecision>
              <outputFormats>HTML,XML</outputFormats>
              <threads>2</threads>
              <!-- Each class gets a JVM of its own, which lives for seconds. -->
              <jvmArgs>-XX:TieredStopAtLevel=1,-XX:MetaspaceSize=256m,-Xmn64m,-Xmx512m</jvmArgs>
            </configuration>
            <executions>
              <execution>
                <id>view-reading</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
                <configuration>
                  <reportsDirectory>${project.build.directory}/mutation/view-reading</reportsDirectory>
                  <targetClasses>
                    <glob>dev.latchkey.sql.internal.syntax.PlainView</glob>
                    <glob>dev.latchkey.sql.internal.syntax.SessionCondition</glob>
                  </targetClasses>
                  <targetTests>
                    <glob>dev.latchkey.sql.internal.syntax.*Tests</glob>
                  </targetTests>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
