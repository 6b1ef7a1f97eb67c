<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.helenus</groupId>
    <artifactId>helenus</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>helenus-tls</artifactId>
  <name>Helenus: TLS</name>
  <description>Reads keys and certificates for the engine and the shell.</description>

  <dependencies>
    <dependency>
      <!-- Reads private keys that are encrypted or not in PKCS#8 format. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-test-kit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
