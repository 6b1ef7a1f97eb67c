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
  <artifactId>helenus-query</artifactId>
  <name>Helenus: query</name>
  <description>Executes CQL statements, and writes SSTables without a node.</description>

  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-model</artifactId>
      <type>test-jar</type>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
