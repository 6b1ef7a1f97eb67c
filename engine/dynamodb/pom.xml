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
  <artifactId>helenus-dynamodb</artifactId>
  <name>Helenus: dynamodb</name>
  <description>The DynamoDB API.</description>

  <dependencies>
    <dependency>
      <groupId>io.helenus</groupId>
      <artifactId>helenus-server</artifactId>
    </dependency>
    <dependency>
      <!-- An application that embeds a node adds it for exports and imports in the format ION. -->
      <groupId>com.amazon.ion</groupId>
      <artifactId>ion-java</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- The same for imports in the format CSV. -->
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
