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

  <artifactId>latchkey-build-report</artifactId>
  <packaging>pom</packaging>
  <name>Latchkey: Tests That Were Not Run</name>
  <description>Ends the build with a list of the tests whose server the machine lacks</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The dependencies are not for a class path, and need not converge. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>

  <!-- The modules that no other one depends on, so that this one is built last. -->
  <dependencies>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-product-tests</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-sample-quickstart</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-sample-tokens</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-sample-tls</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-sample-fields</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-sample-database</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>dev.latchkey</groupId>
      <artifactId>latchkey-docs</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>lint</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>not-run</id>
            <phase>test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <!-- Each file has one line: what is needed, a tab, and a test class. -->
                <loadresource property="tests-not-run" encoding="UTF-8" quiet="true" failonerror="false">
                  <concat>
                    <fileset dir="${maven.multiModuleProjectDirectory}/target/not-run/${maven.build.timestamp}"
                             erroronmissingdir="false"/>
                  </concat>
                  <filterchain>
                    <sortfilter/>
                    <uniqfilter/>
                    <tokenfilter>
                      <filetokenizer/>
                      <replaceregex pattern="^(.*\t)(.*\n)(?=\1)" replace="  \2" flags="gm"/>
                      <replaceregex pattern="^(.*)\t(.*\n)" replace="  \2    These need \1.&#10;" flags="gm"/>
                    </tokenfilter>
                  </filterchain>
                </loadresource>
                <echo if:set="tests-not-run" taskname="not run"
                      message="Some tests of these classes were NOT RUN on this machine:&#10;${tests-not-run}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>full</id>
      <dependencies>
        <dependency>
          <groupId>dev.latchkey</groupId>
          <artifactId>latchkey-all-modules</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>thorough</id>
      <dependencies>
        <dependency>
          <groupId>dev.latchkey</groupId>
          <artifactId>latchkey-all-modules</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
