import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Checks that a KIP-848 consumer can subscribe to a pattern and receive a record. Usage: PatternSubscription BOOTSTRAP
 */
public class PatternSubscription {
  private static final long LIMIT_MS = 20_000;

  public static void main(String[] args) throws Exception {
    try (Admin admin = Admin.create(Check.config(args[0]))) {
      admin.createTopics(List.of(new NewTopic("pattern-orders", 1, (short) 1))).all().get();
    }
    try (var producer = new KafkaProducer<>(Check.config(args[0]), new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>("pattern-orders", "k", "v")).get();
    }
    var config = Check.config(args[0], "group.id", "pattern", "group.protocol", "consumer", "auto.offset.reset", "earliest");
    int records = 0;
    long deadline = System.currentTimeMillis() + LIMIT_MS;
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(new SubscriptionPattern("pattern-.*"));
      while (records == 0 && System.currentTimeMillis() < deadline) {
        records += consumer.poll(Duration.ofMillis(200)).count();
      }
    }
    Check.same("records", records, 1);
  }
}
