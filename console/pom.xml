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
  <artifactId>martlet-console</artifactId>
  <description>the web console</description>

  <dependencies>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-common</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-identity</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Served to browsers as it is: ConsoleSite names its file. -->
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>htm</artifactId>
    </dependency>
    <dependency>
      <groupId>org.martlet</groupId>
      <artifactId>martlet-common</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
