import java.time.Duration;
import java.util.*;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

/** A generated application that sets no client id. Arguments: BOOTSTRAP NAME COMMIT FILTERS FAN-OUT, and perhaps `streams`. */
public class CopyRecords {
  private static String[] choices;

  public static void main(String[] args) throws Exception {
    choices = args;
    var config = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0], "auto.offset.reset", "earliest",
        "session.timeout.ms", 6000, "heartbeat.interval.ms", 500));
    if (args.length > 5) runStreams(config);
    else runLoop(config);
  }

  private static List<String> toOutputs(String value) {
    int count = choices[3].equals("true") && value.contains("\"test\"") ? 0 : Integer.parseInt(choices[4]);
    return IntStream.range(0, count)
        .mapToObj(part -> "{\"order\":{\"ref\":\"%s\"},\"part\":%d}".formatted(value.split("\"")[3], part)).toList();
  }

  private static void runStreams(Map<String, Object> config) {
    config.putAll(Map.of("application.id", choices[1], "commit.interval.ms", 1000,
        "processing.guarantee", choices[2].equals("transaction") ? "exactly_once_v2" : "at_least_once"));
    var builder = new StreamsBuilder();
    builder.stream(choices[1] + ".in", Consumed.with(Serdes.String(), Serdes.String()))
        .flatMapValues(value -> toOutputs(value))
        .to(choices[1] + ".out", Produced.with(Serdes.String(), Serdes.String()));
    new KafkaStreams(builder.build(), new StreamsConfig(config)).start();
  }

  /** With `early`, the consumer commits by itself, and nothing waits for the writes. */
  private static void runLoop(Map<String, Object> config) {
    var commit = choices[2];
    var isTransactional = commit.equals("transaction");
    config.putAll(Map.of("group.id", choices[1], "enable.auto.commit", commit.equals("early"), "auto.commit.interval.ms", 1000));
    if (isTransactional) config.put("transactional.id", "tx-" + choices[1]);
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    if (isTransactional) producer.initTransactions();
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(choices[1] + ".in"));
    while (true) {
      var records = consumer.poll(Duration.ofMillis(200));
      if (records.isEmpty()) continue;
      try {
        if (isTransactional) producer.beginTransaction();
        for (var record : records)
          for (var output : toOutputs(record.value())) producer.send(new ProducerRecord<>(choices[1] + ".out", output));
        if (isTransactional) {
          producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
          producer.commitTransaction();
        } else if (commit.equals("after")) {
          producer.flush();
          consumer.commitSync();
        }
      } catch (KafkaException lostPartition) {
        // The next poll joins again, and continues at the committed offset.
        if (isTransactional) producer.abortTransaction();
      }
    }
  }
}
