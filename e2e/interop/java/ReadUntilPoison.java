import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads Longs from the topic `amounts` in the group `billing`, without commits. Prints each record, and the offset at which it
 * fails. Usage: ReadUntilPoison BOOTSTRAP
 */
public class ReadUntilPoison {
  public static void main(String[] args) {
    var config = Check.config(args[0], "group.id", "billing", "enable.auto.commit", "false", "auto.offset.reset", "none",
        "isolation.level", "read_committed");
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new LongDeserializer())) {
      consumer.subscribe(List.of("amounts"));
      while (true)
        for (var record : consumer.poll(Duration.ofMillis(200)))
          System.out.println("read " + record.offset() + " " + record.timestamp() + " " + record.value());
    } catch (RecordDeserializationException error) {
      System.out.println("failed at " + error.topicPartition() + "@" + error.offset());
    }
  }
}
