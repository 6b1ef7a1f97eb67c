<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.helenus</groupId>
    <artifactId>helenus-engine-parent</artifactId>
    <version>2.0.0</version>
  </parent>
  <artifactId>helenus-model</artifactId>
  <name>Helenus: model</name>
  <description>Types, schema, errors and the utilities that all of the engine uses.</description>

  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-cql-parser</artifactId>
    </dependency>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-sstable</artifactId>
    </dependency>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-gossip</artifactId>
    </dependency>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-tls</artifactId>
    </dependency>
    <dependency>
      <!-- The tables of a schema (MIT licence). -->
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
    <dependency>
      <!-- Compiles user-defined functions, also where there is no JDK. -->
      <groupId>org.eclipse.jdt</groupId>
      <artifactId>ecj</artifactId>
    </dependency>
  </dependencies>
</project>
