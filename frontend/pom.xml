<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>grapevine</groupId><artifactId>grapevine</artifactId><version>0.9.0</version></parent>
  <artifactId>frontend</artifactId>
  <name>Grapevine frontend</name>
  <description>The front end's process: public API, links to replica managers</description>
  <!-- The client's tests wait for these, so they get a larger share of the cores. -->
  <properties><test.jvms>2</test.jvms></properties>
  <dependencies>
    <dependency><groupId>grapevine</groupId><artifactId>common</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>ordering</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>menus</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>stripe</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-alpn-java-server</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>com.password4j</groupId><artifactId>password4j</artifactId></dependency>
    <dependency><groupId>de.mkammerer</groupId><artifactId>argon2-jvm</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>com.nulab-inc</groupId><artifactId>zxcvbn</artifactId></dependency>
    <dependency><groupId>com.eatthepath</groupId><artifactId>java-otp</artifactId></dependency>
    <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId></dependency>
    <dependency><groupId>com.samskivert</groupId><artifactId>jmustache</artifactId></dependency>
    <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-jpeg</artifactId></dependency>
    <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-webp</artifactId></dependency>
    <dependency><groupId>com.googlecode.libphonenumber</groupId><artifactId>libphonenumber</artifactId></dependency>
    <dependency><groupId>com.anyascii</groupId><artifactId>anyascii</artifactId></dependency>
    <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>leaflet</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>common</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- Served as /openapi.json. -->
      <resource><directory>../docs</directory><includes><include>openapi.yaml</include></includes></resource>
    </resources>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest><mainClass>grapevine.frontend.FrontEndMain</mainClass><addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix></manifest></archive></configuration>
        <executions>
          <!-- The end-to-end tests hold their exchanges against the contract too. Those of payments need the cluster in memory. -->
          <execution><id>contract-check</id><goals><goal>test-jar</goal></goals>
            <configuration><includes><include>grapevine/frontend/contract/*</include><include>grapevine/frontend/fake/*</include></includes><excludes><exclude>**/*Test.class</exclude></excludes></configuration></execution>
        </executions></plugin>
    </plugins>
  </build>
</project>
