<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>grapevine</groupId><artifactId>grapevine</artifactId><version>0.9.0</version></parent>
  <artifactId>client</artifactId>
  <name>Grapevine client</name>
  <description>The terminal client</description>
  <properties><test.jvms>3</test.jvms></properties>
  <dependencies>
    <dependency><groupId>grapevine</groupId><artifactId>common</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>ordering</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>grapevine-api</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId></dependency>
    <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>mockwebserver3</artifactId><scope>test</scope></dependency>
    <!-- Only for the end-to-end tests; the last module to be built is the first that can start all the others. -->
    <dependency><groupId>grapevine</groupId><artifactId>replica</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>replica</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>frontend</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>frontend</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>standin</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>common</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest><mainClass>grapevine.client.ClientMain</mainClass><addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix></manifest></archive></configuration>
        <executions>
          <!-- The tests in a browser run against the same clusters. -->
          <execution><id>running-cluster</id><goals><goal>test-jar</goal></goals>
            <configuration><includes><include>grapevine/client/endtoend/*</include></includes></configuration></execution>
        </executions></plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>slow</id>
      <!-- The slow tests start processes of their own. -->
      <properties><test.jvms>2</test.jvms></properties>
    </profile>
  </profiles>
</project>
