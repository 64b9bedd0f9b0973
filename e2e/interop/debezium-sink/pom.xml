<?xml version="1.0" encoding="UTF-8"?>
<!-- Debezium's JDBC sink, as a plugin of the Java Connect worker. Its Hibernate stays apart from the capture connectors. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>loupe</groupId>
  <artifactId>interop-debezium-sink</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <debezium.version>3.3.1.Final</debezium.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.debezium</groupId><artifactId>debezium-connector-jdbc</artifactId><version>${debezium.version}</version>
      <!-- Hibernate loads the Jackson modules of the worker, which do not fit a second Jackson. -->
      <exclusions><exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
