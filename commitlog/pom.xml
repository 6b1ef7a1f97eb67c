<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.helenus</groupId>
    <artifactId>helenus</artifactId>
    <version>2.0.0</version>
  </parent>
  <artifactId>helenus-commitlog</artifactId>
  <name>Helenus: commitlog</name>

  <dependencies>
    <dependency>
      <!-- The server requires it. Without it, an embedded node maps segments with the JDK. -->
      <groupId>net.openhft</groupId>
      <artifactId>chronicle-bytes</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-test-kit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
