import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.kafka.CloudEventSerializer;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.time.*;
import java.util.*;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.springframework.kafka.core.*;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.support.serializer.JsonSerializer;

/** Writes the topics of Spring, CloudEvents and Kafka Streams. The argument is the bootstrap address. */
public class Producers {
  public record Line(String sku, int quantity) {}

  public record Order(UUID id, String status, BigDecimal total, LocalDateTime placedAt, Instant paidAt, String callback, List<Line> lines) {}

  static final int COUNT = 24;
  static final Instant START = Instant.parse("2026-03-02T09:00:00Z");
  static final Random RANDOM = new Random(1);

  public static void main(String[] args) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", args[0]);
    writeOrders(config);
    writeEvents(config, "events.binary", Map.of(CloudEventSerializer.ENCODING_CONFIG, "BINARY"));
    writeEvents(config, "events.json", Map.of(CloudEventSerializer.ENCODING_CONFIG, "STRUCTURED", CloudEventSerializer.EVENT_FORMAT_CONFIG, "application/cloudevents+json"));
    countVisits(config);
    System.exit(0);
  }

  static UUID uuid() {
    return UUID.nameUUIDFromBytes(Long.toString(RANDOM.nextLong()).getBytes());
  }

  static void writeOrders(Map<String, Object> config) throws Exception {
    var template = new KafkaTemplate<String, Object>(new DefaultKafkaProducerFactory<>(config, new StringSerializer(), new JsonSerializer<>()));
    var recoverer = new DeadLetterPublishingRecoverer(template, (record, error) -> new TopicPartition("spring.orders-dlt", record.partition()));
    for (int n = 0; n < COUNT; n++) {
      var time = START.plusMillis(n * 3_601_123L);
      var order = new Order(uuid(), n % 3 == 0 ? "PAID" : "OPEN", BigDecimal.valueOf(RANDOM.nextInt(50_000), 2),
          LocalDateTime.ofInstant(time, ZoneOffset.UTC), n % 3 == 0 ? time : null,
          "https://shop.example/return?id=" + (29_980 + n) + "&lang=de", List.of(new Line("lamp-" + n % 4, 1 + n % 3)));
      var record = new ProducerRecord<String, Object>("spring.orders", order.id().toString(), order);
      record.headers().add("traceparent", ("00-" + uuid().toString().replace("-", "") + "-00f067aa0ba902b7-01").getBytes());
      record.headers().add("X-Amzn-Trace-Id", ("Root=1-69a55a10-" + uuid().toString().replace("-", "").substring(8) + ";Sampled=1").getBytes());
      var sent = template.send(record).get().getRecordMetadata();
      if (n % 6 == 0)
        recoverer.accept(new ConsumerRecord<>(sent.topic(), sent.partition(), sent.offset(), record.key(), order),
            new IllegalStateException("Cannot reserve \"lamp-" + n + "\"", new ArithmeticException("stock < 0")));
    }
  }

  static void writeEvents(Map<String, Object> config, String topic, Map<String, String> encoding) {
    var serializer = new CloudEventSerializer();
    serializer.configure(encoding, false);
    try (var producer = new KafkaProducer<String, CloudEvent>(config, new StringSerializer(), serializer)) {
      for (int n = 0; n < COUNT; n++)
        producer.send(new ProducerRecord<>(topic, "customer:" + (70 + n), CloudEventBuilder.v1().withId(uuid().toString())
            .withType("com.example.customer." + (n % 2 == 0 ? "created" : "moved")).withSource(URI.create("/crm/eu-1"))
            .withTime(START.plusSeconds(n * 61).atOffset(ZoneOffset.UTC))
            .withData("application/json", ("{\"customer\":" + (70 + n) + ",\"zip\":\"0" + (1_000 + n) + "\"}").getBytes()).build()));
    }
  }

  static void countVisits(Map<String, Object> config) throws Exception {
    try (var producer = new KafkaProducer<>(config, new LongSerializer(), new StringSerializer())) {
      for (int n = 0; n < COUNT; n++)
        producer.send(new ProducerRecord<>("streams.visits", null, START.toEpochMilli() + n * 1_000L, 1_000L + n, "/page/" + n % 12));
    }
    var builder = new StreamsBuilder();
    var counted = new CountDownLatch(COUNT);
    builder.stream("streams.visits", Consumed.with(Serdes.Long(), Serdes.String()))
        .groupBy((id, page) -> page, Grouped.with("pages", Serdes.String(), Serdes.String()))
        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(1)))
        .count(Materialized.as("counts")).toStream().peek((key, count) -> counted.countDown())
        .to("streams.counts", Produced.with(WindowedSerdes.timeWindowedSerdeFrom(String.class, 60_000), Serdes.Long()));
    var properties = new Properties();
    properties.putAll(config);
    properties.putAll(Map.of("application.id", "streams", "processing.guarantee", "exactly_once_v2", "statestore.cache.max.bytes", 0,
        "windowstore.changelog.additional.retention.ms", 4_000_000_000_000L, "state.dir", Files.createTempDirectory("streams").toString()));
    try (var streams = new KafkaStreams(builder.build(), properties)) {
      streams.start();
      counted.await();
    }
  }
}
