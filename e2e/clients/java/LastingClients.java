import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/** Clients that stay connected while `restored-clients.test.ts` restores a snapshot. Each command gets one line of JSON. */
public class LastingClients {
  static final Map<String, KafkaConsumer<String, String>> consumers = new LinkedHashMap<>();
  static final Map<String, Long> nextOffsets = new HashMap<>();
  static String topic;
  static KafkaProducer<String, String> producer;

  public static void main(String[] args) throws Exception {
    var output = System.out;
    System.setOut(System.err); // the clients log to the standard output
    topic = args[1];
    Map<String, Object> common = Map.of("bootstrap.servers", args[0], "reconnect.backoff.max.ms", 200);
    producer = new KafkaProducer<>(common, new StringSerializer(), new StringSerializer());
    for (var kind : List.of(args).subList(2, args.length)) {
      var config = new HashMap<>(common);
      config.putAll(Map.of("group.id", topic + "-" + kind, "auto.offset.reset", "earliest", "enable.auto.commit", false));
      config.put("group.protocol", kind.equals("kip848") ? "consumer" : "classic");
      if (kind.equals("static")) config.put("group.instance.id", "pod-0");
      var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
      if (kind.equals("assign") || kind.equals("explicit")) consumer.assign(List.of(new TopicPartition(topic, 0)));
      else consumer.subscribe(List.of(topic));
      consumers.put(kind, consumer);
    }
    for (String line; (line = IO.readln()) != null; ) {
      var words = line.split(" ");
      var result = switch (words[0]) {
        case "write" -> write(words[1], Integer.parseInt(words[2]));
        case "read" -> read(words[1]);
        default -> commit();
      };
      output.println(new ObjectMapper().writeValueAsString(result));
    }
  }

  static List<String> write(String prefix, int count) {
    var errors = new Vector<String>();
    for (int number = 1; number <= count; number++)
      producer.send(new ProducerRecord<>(topic, prefix + "-" + number), (_, error) -> {
        if (error != null) errors.add(error.toString());
      });
    producer.flush();
    return errors;
  }

  static Map<String, List<String>> read(String lastValue) {
    var values = new HashMap<String, List<String>>();
    for (var kind : consumers.keySet()) values.put(kind, new ArrayList<>());
    var deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (System.nanoTime() < deadline && values.values().stream().anyMatch(each -> !each.contains(lastValue)))
      consumers.forEach((kind, consumer) -> {
        for (var record : consumer.poll(Duration.ofMillis(10))) {
          values.get(kind).add(record.value());
          nextOffsets.put(kind, record.offset() + 1);
        }
      });
    return values;
  }

  static Map<String, String> commit() {
    var errors = new HashMap<String, String>();
    consumers.forEach((kind, consumer) -> {
      try {
        if (kind.equals("explicit"))
          consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(nextOffsets.get(kind))));
        else consumer.commitSync();
      } catch (KafkaException error) {
        errors.put(kind, error.toString());
      }
    });
    return errors;
  }
}
