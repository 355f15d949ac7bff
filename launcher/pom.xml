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
      <artifactId>martlet-remote</artifactId>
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
      <groupId>org.martlet</groupId>
      <artifactId>martlet-storage-service</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-jobs</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-control</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-cli</artifactId>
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
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-remote</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-control</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>martlet</finalName>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- For Version. Without git, -Dmartlet.commit=HASH names the commit. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <exec executable="sh" dir="${project.basedir}/.." outputproperty="git.commit.id" errorproperty="git.error"
                      failifexecutionfails="false">
                  <!-- Not a repository in which these sources were unpacked. -->
                  <env key="GIT_DIR" value=".git"/>
                  <arg value="-c"/>
                  <!-- Ant would print a failure as an error. -->
                  <arg value="git rev-parse HEAD || true"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Packages and images take all of this folder. -->
            <id>remove-former-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <pathconvert property="jars" refid="maven.runtime.classpath" pathsep=",">
                  <flattenmapper/>
                </pathconvert>
                <delete>
                  <fileset dir="${dist}/lib" includes="*.jar" excludes="martlet.jar,${jars}" erroronmissingdir="false"/>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For martlet notices. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <includeProvidedScope>false</includeProvidedScope>
              <outputFormat>json</outputFormat>
              <outputDirectory>${project.build.outputDirectory}/org/martlet/launcher/notices</outputDirectory>
              <skipAttach>true</skipAttach>
              <verbose>false</verbose>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
