import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Arguments: bootstrap, group, topic, auto.offset.reset, and what it does at the value "bad": hangs, crashes or blocks. */
public class TroubledConsumer {
  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of(
        "bootstrap.servers", args[0], "group.id", args[1], "auto.offset.reset", args[3], "auto.commit.interval.ms", "1000");
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(args[2]));
    while (true) {
      for (var record : consumer.poll(Duration.ofMillis(200))) {
        var partition = new TopicPartition(record.topic(), record.partition());
        if (!"bad".equals(record.value()) || consumer.paused().contains(partition)) continue;
        System.out.println("met the bad record");
        if (args[4].equals("crashes")) Runtime.getRuntime().halt(1);
        if (args[4].equals("hangs")) Thread.sleep(Long.MAX_VALUE);
        consumer.pause(List.of(partition));
        consumer.seek(partition, record.offset());
      }
    }
  }
}
