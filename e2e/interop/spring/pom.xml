<?xml version="1.0" encoding="UTF-8"?>
<!-- The version of Spring Boot that `npm run interop` runs. Maven only downloads the jars, and `javac` compiles the program. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>loupe</groupId>
  <artifactId>spring</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <spring-boot.version>4.2.1</spring-boot.version>
  </properties>
  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-kafka</artifactId><version>${spring-boot.version}</version></dependency>
  </dependencies>
</project>
