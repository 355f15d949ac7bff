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
  <artifactId>martlet-e2e</artifactId>
  <description>a local cluster, probes and real clients</description>

  <properties>
    <!-- What these tests do themselves is little, and each thing once: compiling it well would take the processors from
         the servers that they start. -->
    <test.jvm.flags>--enable-native-access=ALL-UNNAMED -Xmx768m -XX:+UseSerialGC ${test.first.compiler} -Djava.awt.headless=true</test.jvm.flags>
    <test.seconds>600</test.seconds>
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.jclouds.api</groupId>
      <artifactId>openstack-swift</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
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
      <groupId>io.minio</groupId>
      <artifactId>minio-admin</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-jvm</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Only its script, which looks for what people cannot use. -->
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- StartArchive and CpuTimes -->
            <junit.jupiter.extensions.autodetection.enabled>true</junit.jupiter.extensions.autodetection.enabled>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- Maven counts tests only by module. This module waits for all servers and commands, so it ends last. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>totals</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <fileset id="reports" dir="${project.basedir}/.." includes="*/target/test-reports/*/TEST-*.xml">
                  <date when="after" datetime="${maven.build.timestamp}" pattern="yyyy-MM-dd'T'HH:mm:ssX"/>
                </fileset>
                <macrodef name="count">
                  <attribute name="elements"/>
                  <attribute name="into"/>
                  <sequential>
                    <resourcecount property="@{into}">
                      <tokens>
                        <concat>
                          <fileset refid="reports"/>
                          <filterchain>
                            <linecontainsregexp>
                              <regexp pattern="^ *&lt;(@{elements})\b"/>
                            </linecontainsregexp>
                          </filterchain>
                        </concat>
                      </tokens>
                    </resourcecount>
                  </sequential>
                </macrodef>
                <count elements="testcase" into="totals.run"/>
                <count elements="failure|error" into="totals.failed"/>
                <count elements="skipped" into="totals.skipped"/>
                <echo level="info" message="Totals of all modules: ${totals.run} tests, ${totals.failed} failed, ${totals.skipped} skipped"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
