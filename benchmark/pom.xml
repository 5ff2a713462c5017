<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>grapevine</groupId><artifactId>grapevine</artifactId><version>0.9.0</version></parent>
  <artifactId>benchmark</artifactId>
  <name>Grapevine benchmark</name>
  <description>Measures a running cluster, and its parts</description>
  <dependencies>
    <dependency><groupId>grapevine</groupId><artifactId>protocol</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>common</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>ordering</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>database</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>frontend</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>standin</artifactId></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>grapevine-api</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <!-- The build of ./grapevine looks for annotation processors among the libraries. -->
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>io.undertow</groupId><artifactId>undertow-core</artifactId></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>grapevine</groupId><artifactId>common</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- JMH writes a class around each benchmark. -->
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifest><mainClass>grapevine.benchmark.BenchMain</mainClass><addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix></manifest></archive></configuration></plugin>
    </plugins>
  </build>
</project>
