import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads the topic `jobs` in a share group, and acknowledges each record with the type that its value names. Runs until it is
 * stopped. Usage: RejectRecords BOOTSTRAP GROUP
 */
public class RejectRecords {
  public static void main(String[] args) {
    var config = Check.config(args[0], "group.id", args[1], "share.acknowledgement.mode", "explicit");
    var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("jobs"));
    while (true) {
      for (var record : consumer.poll(Duration.ofMillis(200))) consumer.acknowledge(record, AcknowledgeType.valueOf(record.value().trim()));
      consumer.commitSync();
    }
  }
}
