import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** Runs the programs of findings/cases.ts. Arguments: the bootstrap server, and the programs. */
public class RunSteps {
  private static final Duration POLL_TIME = Duration.ofMillis(100);
  private final Map<String, Producer<String, String>> producers = new HashMap<>();
  private final Map<String, Consumer<String, String>> consumers = new HashMap<>();
  private final Set<String> assigned = new HashSet<>();
  private int clientCount = 0;

  public static void main(String[] args) throws Exception {
    var threads = Arrays.stream(args).skip(1)
        .map(program -> new Thread(() -> new RunSteps().run(args[0], program.split(";")))).toList();
    threads.forEach(Thread::start);
    for (var thread : threads) thread.join();
    Runtime.getRuntime().halt(0);
  }

  private void run(String bootstrap, String[] program) {
    var name = program[0];
    try {
      for (int index = 1; index < program.length; index++) step(bootstrap, name, program[index].trim().split(" +"));
    } catch (Exception error) {
      System.out.println(name + ": " + error);
      if (name.endsWith("corrected")) Runtime.getRuntime().halt(1);
    }
  }

  private void step(String bootstrap, String name, String[] words) throws Exception {
    var id = words[1];
    var producer = producers.get(id);
    var consumer = consumers.get(id);
    var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", bootstrap, "client.id", name + "-" + clientCount++,
        "group.id", name, "auto.offset.reset", "earliest", "heartbeat.interval.ms", 500));
    for (var word : words) if (word.contains("=")) settings.put(word.split("=")[0], word.split("=")[1]);
    switch (words[0]) {
      case "producer" -> producers.put(id, new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
      case "consumer" -> subscribe(id, words[2], settings);
      case "send" -> {
        var value = "x".repeat(words.length > 4 ? Integer.parseInt(words[4]) : 1);
        for (int index = 0; index < Integer.parseInt(words[3]); index++)
          producer.send(new ProducerRecord<>(words[2], "key" + index, value));
        producer.flush();
      }
      case "init" -> producer.initTransactions();
      case "begin" -> producer.beginTransaction();
      case "commit" -> producer.commitTransaction();
      case "abort" -> producer.abortTransaction();
      case "join" -> {
        var ids = List.of(words).subList(1, words.length);
        assigned.clear();
        while (!assigned.containsAll(ids)) for (var each : ids) consumers.get(each).poll(POLL_TIME);
      }
      case "read" -> read(consumer, Integer.parseInt(words[2]), words.length > 3 ? words[3] : "");
      case "rewind" -> consumer.seek(new TopicPartition(name, 0), 0);
      case "poll" -> {
        for (long endMs = System.currentTimeMillis() + Long.parseLong(words[2]); System.currentTimeMillis() < endMs; ) consumer.poll(POLL_TIME);
      }
      case "store" -> consumer.commitSync();
      case "sleep" -> Thread.sleep(Long.parseLong(id));
      case "close" -> (producer == null ? consumer : producer).close();
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  private void subscribe(String id, String topic, Map<String, Object> settings) {
    consumers.put(id, new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
    consumers.get(id).subscribe(List.of(topic), new ConsumerRebalanceListener() {
      public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

      public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        assigned.add(id);
      }
    });
  }

  private static void read(Consumer<String, String> consumer, int count, String commit) {
    while (count > 0) {
      for (var record : consumer.poll(POLL_TIME)) {
        count--;
        var partition = new TopicPartition(record.topic(), record.partition());
        var offset = new OffsetAndMetadata(record.offset() + (commit.equals("short") ? 0 : 1));
        if (!commit.isEmpty()) consumer.commitSync(Map.of(partition, offset));
      }
    }
  }
}
