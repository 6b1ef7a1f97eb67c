<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Without a parent: whoever imports this gets what is listed here, and nothing of how we build. -->
  <groupId>io.helenus</groupId>
  <artifactId>helenus-bom</artifactId>
  <version>1.3.0</version>
  <packaging>pom</packaging>
  <name>Helenus: BOM</name>
  <description>The versions of Helenus's artifacts, and of the Netty and zstd-jni that they are built with.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-cql-parser</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-sstable</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-commitlog</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-gossip</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-tls</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-engine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-shell</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-tools</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-test</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-junit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.helenus</groupId>
        <artifactId>helenus-kafka-connect</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <!-- Kafka and Parquet ask for older releases, which work, but do not export the C functions for the fastest reads. -->
        <groupId>com.github.luben</groupId>
        <artifactId>zstd-jni</artifactId>
        <version>1.5.7-29</version>
      </dependency>
      <dependency>
        <!-- Cassandra's Java driver asks for 4.1 and works with 4.2; the engine needs 4.2. -->
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>4.2.22.Final</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
