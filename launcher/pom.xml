<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.martlet</groupId>
    <artifactId>martlet-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>martlet</artifactId>
  <description>the composition root and the one command</description>

  <!-- sun.misc.Signal: jdk.unsupported exports it and there is nothing else for signals. javac warns of it, which
       is an error here, unless it reads the JDK itself (no release) and not its own list of what is public. -->
  <properties>
    <maven.compiler.release />
    <maven.compiler.source>25</maven.compiler.source>
    <maven.compiler.target>25</maven.compiler.target>
    <!-- Also in the suites: these tests start servers, and have no hot loops. -->
    <test.compiler>${test.first.compiler}</test.compiler>
    <test.parallel>${test.two.threads}</test.parallel>
    <!-- What ./martlet runs, whichever profile has built it. -->
    <dist>${project.basedir}/target/dist</dist>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-common</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-ring-builder</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-object-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-container-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-replicator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-cluster-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-identity</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-key-manager</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-background</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-proxy-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-console</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-toml</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-cluster-client</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-identity</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-key-manager</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>martlet</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <arg>-XDignore.symbol.file</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${dist}/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- Found on java.library.path, native libraries need not be unpacked at every start, nor may
                 the file system for temporary files allow to run them. -->
            <id>native</id>
            <phase>package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>rocksdbjni,netty-transport-native-epoll,netty-tcnative-boringssl-static</includeArtifactIds>
              <includes>librocksdbjni-linux64.so,librocksdbjni-linux-aarch64.so,META-INF/native/*.so</includes>
              <outputDirectory>${dist}/native</outputDirectory>
              <fileMappers>
                <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${dist}/lib</outputDirectory>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              <addClasspath>true</addClasspath>
              <mainClass>org.martlet.launcher.Martlet</mainClass>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
              <!-- With it Netty allocates its memory itself, and refuses at its limit without a pause. -->
              <Add-Opens>java.base/java.nio</Add-Opens>
              <!-- With it the proxy loads the Vector API when it needs it. -->
              <Add-Exports>java.base/jdk.internal.module</Add-Exports>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
