import java.net.URI;
import java.time.Duration;
import java.util.*;
import javax.management.remote.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.serialization.*;

/**
 * Generates load, so that the brokers register their MBeans. For Apache Kafka, the second argument is the JMX port, and
 * the program prints all MBean attributes. For Loupe, the second argument lists the metrics endpoints, and the program
 * waits until one of them reports the producer's telemetry. Without a second argument, it only generates load.
 */
public class MetricsLoad {
  public static void main(String[] args) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
      short replicas = (short) admin.describeCluster().nodes().get().size();
      admin.createTopics(List.of(new NewTopic("load", 3, replicas))).all().get();
      var quotas = List.of("producer_byte_rate", "consumer_byte_rate", "request_percentage").stream()
          .map(name -> new ClientQuotaAlteration.Op(name, 1e9)).toList();
      admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("client-id", "load")), quotas))).all().get();
      var subscription = Map.of("metrics", "org.apache.kafka.producer.", "interval.ms", "500").entrySet().stream()
          .map(entry -> new AlterConfigOp(new ConfigEntry(entry.getKey(), entry.getValue()), AlterConfigOp.OpType.SET)).toList();
      admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all"), subscription)).all().get();
    }
    Map<String, Object> config = Map.of("bootstrap.servers", args[0], "client.id", "load", "transactional.id", "load",
        "group.id", "load", "auto.offset.reset", "earliest");
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int index = 0; index < 3_000; index++) producer.send(new ProducerRecord<>("load", index % 3, null, "x".repeat(500)));
      producer.commitTransaction();
      consumer.subscribe(List.of("load"));
      for (int count = 0; count < 3_000; ) count += consumer.poll(Duration.ofSeconds(1)).count();
      consumer.commitSync();
      if (args.length == 1) return;
      if (args[1].startsWith("http")) waitForTelemetry(args[1].split(","));
      else printAttributes(args[1]);
    }
  }

  static void waitForTelemetry(String[] addresses) throws Exception {
    for (int attempt = 0; attempt < 60; attempt++) {
      var address = addresses[attempt % addresses.length] + "/jolokia/read/loupe:type=ClientTelemetry,client-id=load,*";
      try (var response = URI.create(address).toURL().openStream()) {
        if (new String(response.readAllBytes()).contains("org.apache.kafka.producer.record.send.rate")) return;
      }
      Thread.sleep(500);
    }
    throw new AssertionError("no broker reports the telemetry of the producer");
  }

  static void printAttributes(String port) throws Exception {
    try (var connector = JMXConnectorFactory.connect(new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi"))) {
      var server = connector.getMBeanServerConnection();
      for (var name : server.queryNames(null, null)) {
        var line = new StringBuilder(name.getCanonicalName());
        for (var attribute : server.getMBeanInfo(name).getAttributes()) line.append('\t').append(attribute.getName());
        System.out.println(line);
      }
    }
  }
}
