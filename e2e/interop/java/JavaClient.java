import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Usage: JavaClient BOOTSTRAP. Tests codecs, headers, null keys and values, both group protocols, and transactions. */
public class JavaClient {
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
  private static final long LIMIT_MS = 30_000;
  private static final TopicPartition SOURCE = new TopicPartition("source", 0);
  private static final TopicPartition TARGET = new TopicPartition("target", 0);

  public static void main(String[] args) throws Exception {
    String bootstrap = args[0];
    try (Admin admin = Admin.create(Check.config(bootstrap))) {
      var topics = List.of(new NewTopic(SOURCE.topic(), 1, (short) -1), new NewTopic(TARGET.topic(), 1, (short) -1));
      admin.createTopics(topics).all().get();
    }
    List<String> expected = produce(bootstrap);
    for (String protocol : List.of("classic", "consumer")) {
      var config = Check.config(bootstrap, "group.id", "readers-" + protocol, "group.protocol", protocol);
      Check.same("records read with the " + protocol + " protocol", read(config, SOURCE.topic(), expected.size()), expected);
    }
    copy(bootstrap, expected.size());
    var config = Check.config(bootstrap, "group.id", "target-readers", "isolation.level", "read_committed");
    Check.same("records copied in transactions", read(config, TARGET.topic(), expected.size()), expected);
  }

  private static List<String> produce(String bootstrap) throws Exception {
    List<String> texts = new ArrayList<>();
    for (String codec : CODECS) {
      var config = Check.config(bootstrap, "compression.type", codec, "acks", "all");
      try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
        var headers = new ProducerRecord<>(SOURCE.topic(), "headers", codec);
        headers.headers().add("codec", codec.getBytes()).add("null", null);
        var records = List.of(
            new ProducerRecord<>(SOURCE.topic(), codec, "v".repeat(20_000)),
            headers,
            new ProducerRecord<String, String>(SOURCE.topic(), null, "no key"),
            new ProducerRecord<String, String>(SOURCE.topic(), "tombstone", null),
            new ProducerRecord<>(SOURCE.topic(), "empty", ""));
        for (var record : records) {
          producer.send(record).get();
          texts.add(text(record.key(), record.value(), record.headers()));
        }
      }
    }
    return texts;
  }

  private static List<String> read(java.util.Properties config, String topic, int count) {
    config.put("auto.offset.reset", "earliest");
    List<String> texts = new ArrayList<>();
    long deadline = System.currentTimeMillis() + LIMIT_MS;
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (texts.size() < count && System.currentTimeMillis() < deadline) {
        for (var record : consumer.poll(Duration.ofMillis(200))) texts.add(text(record.key(), record.value(), record.headers()));
      }
    }
    return texts;
  }

  /**
   * Copies the records of each poll and commits their offsets in one transaction. Each transaction runs twice: the
   * first attempt is aborted, and the second is committed.
   */
  private static void copy(String bootstrap, int count) {
    var readerConfig = Check.config(bootstrap, "group.id", "copy", "enable.auto.commit", "false", "max.poll.records", "7",
        "auto.offset.reset", "earliest", "isolation.level", "read_committed");
    var writerConfig = Check.config(bootstrap, "transactional.id", "copy");
    try (var consumer = new KafkaConsumer<>(readerConfig, new StringDeserializer(), new StringDeserializer());
        var producer = new KafkaProducer<>(writerConfig, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      consumer.subscribe(List.of(SOURCE.topic()));
      long deadline = System.currentTimeMillis() + LIMIT_MS;
      for (int copied = 0; copied < count && System.currentTimeMillis() < deadline; ) {
        var records = consumer.poll(Duration.ofMillis(200));
        if (records.isEmpty()) continue;
        for (boolean isAborted : new boolean[] {true, false}) {
          producer.beginTransaction();
          long nextOffset = 0;
          for (ConsumerRecord<String, String> record : records) {
            producer.send(new ProducerRecord<>(TARGET.topic(), 0, record.key(), record.value(), record.headers()));
            nextOffset = record.offset() + 1;
          }
          producer.sendOffsetsToTransaction(Map.of(SOURCE, new OffsetAndMetadata(nextOffset)), consumer.groupMetadata());
          if (isAborted) producer.abortTransaction();
          else producer.commitTransaction();
        }
        copied += records.count();
      }
      var committed = consumer.committed(java.util.Set.of(SOURCE)).get(SOURCE);
      Check.same("offset committed in transactions", committed == null ? null : committed.offset(), (long) count);
    }
  }

  private static String text(String key, String value, Iterable<Header> headers) {
    Map<String, String> sorted = new TreeMap<>();
    for (Header header : headers) sorted.put(header.key(), header.value() == null ? null : new String(header.value()));
    return key + "=" + (value == null ? "null" : "'" + value + "'") + " " + sorted;
  }
}
