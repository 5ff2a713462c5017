<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>grapevine</groupId>
  <artifactId>grapevine</artifactId>
  <version>0.9.0</version>
  <packaging>pom</packaging>
  <name>Grapevine</name>
  <description>A food-ordering backend on the gossip architecture (lazy replication)</description>

  <modules>
    <module>protocol</module>
    <module>common</module>
    <module>launcher</module>
    <module>menus</module>
    <module>ordering</module>
    <module>database</module>
    <module>standin</module>
    <module>stripe</module>
    <module>replica</module>
    <module>frontend</module>
    <module>simulator</module>
    <module>faults</module>
    <module>api</module>
    <module>client</module>
    <module>serve</module>
    <module>benchmark</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <test.tags>!slow &amp; !long</test.tags>
    <test.jvms>1</test.jvms>
    <!-- Only Linux knows the option for huge pages. -->
    <test.memory>-XX:+UseSerialGC -XX:MetaspaceSize=200m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</test.memory>
    <!-- Most tests are over before the JVM's second compiler pays off. Each JVM, and each mutant, would verify the same classes again. -->
    <test.compilers>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.compilers>
    <!-- For the few tests that run for minutes. With its usual inlining, the second compiler would be busy for most of that time. -->
    <test.compilers.long>-XX:InlineSmallCode=500 -XX:FreqInlineSize=100</test.compilers.long>
    <argLine/>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>
    <jackson.version>2.21.9</jackson.version>
    <caffeine.version>3.2.2</caffeine.version>
    <jetty.version>12.1.16</jetty.version>
    <okhttp.version>5.5.1</okhttp.version>
    <opening-hours-parser.version>0.29.0</opening-hours-parser.version>
    <resilience4j.version>2.3.0</resilience4j.version>
    <sqlite.version>3.53.4.0</sqlite.version>
    <slf4j.version>2.0.18</slf4j.version>
    <ratis.version>3.2.1</ratis.version>
    <micrometer.version>1.17.4</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <jline.version>4.5.0</jline.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <undertow.version>2.3.27.Final</undertow.version>
    <jboss-logging.version>3.6.1.Final</jboss-logging.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <fastexcel.version>0.20.2</fastexcel.version>
    <stripe.version>31.1.0</stripe.version>
    <gson.version>2.11.0</gson.version>
    <standardwebhooks.version>1.3.0</standardwebhooks.version>
    <jmustache.version>1.16</jmustache.version>
    <twelvemonkeys.version>3.15.0</twelvemonkeys.version>
    <icu4j.version>79.1</icu4j.version>
    <tika.version>4.2.0</tika.version>
    <commons-io.version>2.22.0</commons-io.version>
    <libphonenumber.version>9.0.46</libphonenumber.version>
    <anyascii.version>0.3.3</anyascii.version>
    <leaflet.version>1.9.4</leaflet.version>
    <jts.version>1.20.0</jts.version>
    <zxing.version>3.5.4</zxing.version>
    <angus-mail.version>2.0.5</angus-mail.version>
    <greenmail.version>2.1.13</greenmail.version>
    <webpush.version>1.3.0</webpush.version>
    <kotlin.version>2.3.0</kotlin.version>
    <acme4j.version>4.0.0</acme4j.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <jsoup.version>1.24.1</jsoup.version>
    <jedis.version>5.2.0</jedis.version>
    <postgresql.version>42.7.14</postgresql.version>
    <hikaricp.version>5.1.0</hikaricp.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.2</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <archunit.version>1.5.0</archunit.version>
    <awaitility.version>4.3.0</awaitility.version>
    <lincheck.version>3.7</lincheck.version>
    <mockito.version>5.23.0</mockito.version>
    <password4j.version>1.8.4</password4j.version>
    <argon2-jvm.version>2.12</argon2-jvm.version>
    <zxcvbn.version>1.9.0</zxcvbn.version>
    <java-otp.version>1.0.0</java-otp.version>
    <commons-codec.version>1.19.0</commons-codec.version>
    <json-schema-validator.version>1.5.9</json-schema-validator.version>
    <selenium.version>4.40.0</selenium.version>
    <axe-core.version>4.11.1</axe-core.version>
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <google-java-format.version>1.28.0</google-java-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>grapevine</groupId><artifactId>protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>menus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>ordering</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>database</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>standin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>stripe</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>replica</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>frontend</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>serve</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>grapevine-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>grapevine</groupId><artifactId>client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-bom</artifactId><version>${jetty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-bom</artifactId><version>${okhttp.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-circuitbreaker</artifactId><version>${resilience4j.version}</version>
        <!-- Only its extensions for Kotlin need it, and OkHttp asks for a newer one. -->
        <exclusions><exclusion><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib-jdk8</artifactId></exclusion></exclusions></dependency>
      <!-- It needs its annotations only to be compiled, and other libraries ask for other versions of them. -->
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version>
        <exclusions><exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion>
          <exclusion><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>ch.poole</groupId><artifactId>OpeningHoursParser</artifactId><version>${opening-hours-parser.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version>
        <!-- Only its RPC stubs carry the annotation. -->
        <exclusions><exclusion><groupId>jakarta.annotation</groupId><artifactId>jakarta.annotation-api</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId><version>${jline.version}</version>
        <!-- The terminal is asked through stty, which needs no native library. -->
        <exclusions><exclusion><groupId>org.jline</groupId><artifactId>jline-native</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId><version>${jline.version}</version>
        <exclusions><exclusion><groupId>org.jline</groupId><artifactId>jline-native</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>io.undertow</groupId><artifactId>undertow-core</artifactId><version>${undertow.version}</version></dependency>
      <!-- Undertow's own libraries ask for five versions of it. -->
      <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>${jboss-logging.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>${commons-csv.version}</version></dependency>
      <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><version>${fastexcel.version}</version></dependency>
      <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId><version>${fastexcel.version}</version></dependency>
      <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><version>${jsoup.version}</version></dependency>
      <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>${acme4j.version}</version></dependency>
      <!-- For acme4j, which asks for an older one. -->
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bc-jdk18on-bom</artifactId><version>${bouncycastle.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.stripe</groupId><artifactId>stripe-java</artifactId><version>${stripe.version}</version></dependency>
      <!-- Stripe's library and Jedis ask for two versions of it, and it differs with Selenium about its annotations. -->
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version>
        <exclusions><exclusion><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>${standardwebhooks.version}</version></dependency>
      <dependency><groupId>com.samskivert</groupId><artifactId>jmustache</artifactId><version>${jmustache.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-jpeg</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>com.twelvemonkeys.imageio</groupId><artifactId>imageio-webp</artifactId><version>${twelvemonkeys.version}</version></dependency>
      <dependency><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId><version>${icu4j.version}</version></dependency>
      <!-- Its detector of encodings writes no Markdown. -->
      <dependency><groupId>org.apache.tika</groupId><artifactId>tika-core</artifactId><version>${tika.version}</version>
        <exclusions><exclusion><groupId>org.commonmark</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.tika</groupId><artifactId>tika-encoding-detector-mojibuster</artifactId><version>${tika.version}</version></dependency>
      <!-- Tika and the readers of spreadsheets ask for different ones. -->
      <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version></dependency>
      <dependency><groupId>com.googlecode.libphonenumber</groupId><artifactId>libphonenumber</artifactId><version>${libphonenumber.version}</version></dependency>
      <dependency><groupId>com.anyascii</groupId><artifactId>anyascii</artifactId><version>${anyascii.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>leaflet</artifactId><version>${leaflet.version}</version></dependency>
      <dependency><groupId>org.locationtech.jts</groupId><artifactId>jts-core</artifactId><version>${jts.version}</version></dependency>
      <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><version>${zxing.version}</version></dependency>
      <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><version>${angus-mail.version}</version></dependency>
      <dependency><groupId>com.interaso</groupId><artifactId>webpush</artifactId><version>${webpush.version}</version></dependency>
      <!-- OkHttp and webpush ask for different ones. -->
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version></dependency>
      <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><version>${greenmail.version}</version>
        <!-- It brings Angus Mail in another jar, and a rule for JUnit 4. -->
        <exclusions><exclusion><groupId>org.eclipse.angus</groupId><artifactId>*</artifactId></exclusion><exclusion><groupId>jakarta.mail</groupId><artifactId>*</artifactId></exclusion><exclusion><groupId>jakarta.activation</groupId><artifactId>*</artifactId></exclusion><exclusion><groupId>junit</groupId><artifactId>junit</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><version>${jedis.version}</version></dependency>
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>${postgresql.version}</version></dependency>
      <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikaricp.version}</version></dependency>
      <dependency><groupId>com.password4j</groupId><artifactId>password4j</artifactId><version>${password4j.version}</version></dependency>
      <dependency><groupId>de.mkammerer</groupId><artifactId>argon2-jvm</artifactId><version>${argon2-jvm.version}</version></dependency>
      <dependency><groupId>com.nulab-inc</groupId><artifactId>zxcvbn</artifactId><version>${zxcvbn.version}</version></dependency>
      <dependency><groupId>com.eatthepath</groupId><artifactId>java-otp</artifactId><version>${java-otp.version}</version></dependency>
      <dependency><groupId>commons-codec</groupId><artifactId>commons-codec</artifactId><version>${commons-codec.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>${lincheck.version}</version>
        <!-- AssertJ brings a newer Byte Buddy. Its version of the annotations would replace the one that is shipped. -->
        <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion>
          <exclusion><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>${mockito.version}</version>
        <!-- AssertJ brings a newer one. -->
        <exclusions><exclusion><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></exclusion></exclusions></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!-- The jars keep Maven's names. Running processes use target/grapevine-PART.jar, which only the launcher's Build writes. -->
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <!-- The version that a running process tells. -->
          <configuration><archive><manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
            <!-- SQLite and Argon2 are native libraries. Without this, Java 24 and later warn of them at every start. -->
            <manifestEntries><Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access></manifestEntries></archive></configuration></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version>
          <configuration><outputFormat>json</outputFormat><outputReactorProjects>false</outputReactorProjects></configuration>
          <executions>
            <execution><id>bill-of-materials</id><phase>package</phase><goals><goal>makeBom</goal></goals></execution>
          </executions></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version>
        <configuration>
          <compilerArgs>
            <arg>-Xlint:all,-processing</arg>
            <arg>-Werror</arg>
            <!-- Otherwise the JVM generates classes for each "a" + b that it meets, which slows down every start. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.5.6</version>
        <configuration>
          <groups>${test.tags}</groups>
          <!-- What a test prints goes to target/surefire-reports; the console keeps one line a class. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <!-- Test classes with clusters mostly wait: several run at a time, each in a JVM of its own. -->
          <forkCount>${test.jvms}</forkCount>
          <argLine>${test.memory} ${test.compilers} ${argLine}</argLine>
        </configuration></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.6.3</version>
        <executions>
          <execution><id>rules</id><goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[17,)</version><message>Grapevine needs Java 17 or newer: set JAVA_HOME to one.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.8.7,4)</version><message>Use ./mvnw, which brings its own Maven.</message></requireMavenVersion>
                <requirePluginVersions><banSnapshots>true</banSnapshots><unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList></requirePluginVersions>
                <dependencyConvergence/>
                <bannedDependencies>
                  <excludes><exclude>com.squareup.okhttp3:okhttp</exclude></excludes>
                  <message>com.squareup.okhttp3:okhttp is an empty jar under Maven: depend on okhttp-jvm.</message>
                </bannedDependencies>
              </rules>
            </configuration></execution>
        </executions></plugin>
      <!-- ./mvnw spotless:apply writes the format that -Plint checks, without unused imports. google-java-format 1.29 and later need Java 21. -->
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
        <configuration>
          <java>
            <googleJavaFormat><version>${google-java-format.version}</version></googleJavaFormat>
          </java>
        </configuration></plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For the launcher's Build: writes each module's libraries to a file, and builds nothing. -->
    <profile>
      <id>class-path</id>
      <properties><enforcer.skip>true</enforcer.skip></properties>
      <build>
        <plugins>
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
            <executions><execution><id>rules</id><phase>none</phase></execution></executions></plugin>
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution><id>default-resources</id><phase>none</phase></execution>
              <execution><id>default-testResources</id><phase>none</phase></execution>
            </executions></plugin>
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution><id>default-compile</id><phase>none</phase></execution>
              <execution><id>default-testCompile</id><phase>none</phase></execution>
            </executions></plugin>
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/class-path.txt</outputFile>
              <regenerateFile>true</regenerateFile>
            </configuration>
            <!-- A module finds another one only if something has run there in both phases. -->
            <executions>
              <execution><id>main</id><phase>compile</phase><goals><goal>build-classpath</goal></goals></execution>
              <execution><id>test</id><phase>test-compile</phase><goals><goal>build-classpath</goal></goals></execution>
            </executions></plugin>
        </plugins>
      </build>
    </profile>
    <!-- Error Prone with NullAway, and the check of the format. -->
    <profile>
      <id>lint</id>
      <modules><module>browser</module></modules>
      <!-- A regular expression for the paths that Error Prone reads. -->
      <properties><lint.files>.*</lint.files></properties>
      <build>
        <plugins>
          <!-- Maven would not compile classes again that are up to date, so Error Prone would not see them. -->
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution><id>classes</id><phase>initialize</phase><goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets><fileset><directory>target</directory>
                    <includes><include>classes/**</include><include>test-classes/**</include><include>generated-sources/**</include></includes></fileset></filesets>
                </configuration></execution>
            </executions></plugin>
          <!-- Error Prone runs inside javac: .mvn/jvm.config opens the compiler's packages to it. 2.43 and later need Java 21. -->
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <!--
                  NonApiType would have Map where a TreeMap promises the order that the protocol lives on.
                  JMH generates a class around each benchmark.
                  NullAway reads only what is @NullMarked, and TypedSourcesTest requires that of every new file.
                  JUnit and picocli set the excluded fields. NullAway knows @BeforeEach and @BeforeAll by itself.
                -->
                <arg>-Xplugin:ErrorProne
                  -Xep:NonApiType:OFF
                  -Xep:MissingSummary:OFF
                  -XepExcludedPaths:.*/target/generated-sources/.*|(?!${lint.files}$).*
                  -Xep:NullAway:ERROR
                  -XepOpt:NullAway:OnlyNullMarked=true
                  -XepOpt:NullAway:HandleTestAssertionLibraries=true
                  -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.Mixin,picocli.CommandLine.Spec,picocli.CommandLine.ParentCommand</arg>
              </compilerArgs>
              <!-- Error Prone finds NullAway only if javac loads both from this path. -->
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration></plugin>
          <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution><id>format</id><phase>verify</phase><goals><goal>check</goal></goals></execution>
            </executions></plugin>
        </plugins>
      </build>
    </profile>
    <!-- Packages to install, and no tests: see dist/README.md. -->
    <profile>
      <id>dist</id>
      <modules><module>dist</module></modules>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <!-- Only the tests of the pages, in a real browser: see docs/testing.md. -->
    <profile>
      <id>browser</id>
      <modules><module>browser</module></modules>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <!-- Only the tests that are tagged "slow". It comes after dist and browser, so that it overrides their skipTests. -->
    <profile>
      <id>slow</id>
      <properties><test.tags>slow &amp; !long</test.tags><skipTests>false</skipTests></properties>
    </profile>
    <!-- Only the exhaustive runs, which are tagged "long". -->
    <profile>
      <id>long</id>
      <properties><test.tags>long</test.tags></properties>
    </profile>
    <!-- An older name of "slow". -->
    <profile>
      <id>all-seeds</id>
      <properties><test.tags>slow &amp; !long</test.tags></properties>
    </profile>
    <!-- A test that -Dtest names runs whatever its tag is. -->
    <profile>
      <id>named-test</id>
      <activation><property><name>test</name></property></activation>
      <properties><test.tags/></properties>
    </profile>
  </profiles>
</project>
