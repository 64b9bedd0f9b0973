import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** For each argument (the text of a client properties file), produces a record, consumes it and prints its value. */
public class SecuredClient {
  public static void main(String[] args) throws Exception {
    for (int index = 0; index < args.length; index++) {
      String topic = "java-" + index;
      Properties config = new Properties();
      config.load(new StringReader(args[index]));
      try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
        producer.send(new ProducerRecord<>(topic, "a secret message")).get();
      }
      config.put("group.id", topic);
      config.put("auto.offset.reset", "earliest");
      try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of(topic));
        consumer.poll(Duration.ofMinutes(1)).forEach(record -> System.out.println(record.value()));
      }
    }
  }
}
