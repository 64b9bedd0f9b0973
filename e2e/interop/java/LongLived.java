import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Java driver of `kits/long-lived-client.ts`, which describes its input. */
public class LongLived {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration POSITION_DELAY = Duration.ofMillis(300);
  private static final Duration WORK = Duration.ofMillis(20);
  private static final Set<String> running = ConcurrentHashMap.newKeySet();

  public static void main(String[] args) throws Exception {
    var producer = new KafkaProducer<>(Check.config(args[0]), new StringSerializer(), new StringSerializer());
    Map<String, Thread> consumers = new HashMap<>();
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      var words = line.split(" ");
      try {
        if (words[0].equals("send")) producer.send(new ProducerRecord<>(words[1], words[2])).get();
        if (words[0].equals("start") && running.add(words[1])) {
          consumers.put(words[1], new Thread(() -> consume(args[0], words[1], words[2], words[3], words[4])));
          consumers.get(words[1]).start();
        }
        if (words[0].equals("stop") && running.remove(words[1])) consumers.remove(words[1]).join();
        System.out.println("ok");
      } catch (Exception error) {
        System.out.println("error " + error);
      }
    }
  }

  private static void consume(String bootstrap, String name, String group, String protocol, String topic) {
    var config = Check.config(bootstrap, "group.id", group, "client.id", "app", "metadata.max.age.ms", "500");
    if (protocol.equals("share")) {
      try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of(topic));
        while (running.contains(name)) if (print(group, consumer.poll(POLL))) consumer.commitSync();
      }
      return;
    }
    config.putAll(Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"));
    config.putAll(protocol.equals("consumer") ? Map.of("group.protocol", "consumer") : Map.of("heartbeat.interval.ms", "300"));
    if (protocol.equals("cooperative")) config.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
    var listener = new ConsumerRebalanceListener() {
      public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        LockSupport.parkNanos(POSITION_DELAY.toNanos());
      }

      public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
    };
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      if (!topic.startsWith("^")) consumer.subscribe(List.of(topic), listener);
      else if (protocol.equals("consumer")) consumer.subscribe(new SubscriptionPattern(topic), listener);
      else consumer.subscribe(Pattern.compile(topic), listener);
      var isCommitDue = false;
      while (running.contains(name)) {
        isCommitDue |= print(group, consumer.poll(POLL));
        try {
          if (isCommitDue) consumer.commitSync();
          isCommitDue = false;
        } catch (CommitFailedException | RebalanceInProgressException error) {
          // The next poll ends the rebalance.
        }
      }
    }
  }

  private static boolean print(String group, ConsumerRecords<String, String> records) {
    for (var record : records) {
      LockSupport.parkNanos(WORK.toNanos());
      System.out.println("got " + group + " " + record.value());
    }
    return !records.isEmpty();
  }
}
