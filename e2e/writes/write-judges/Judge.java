import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.connect.data.*;
import org.apache.kafka.connect.json.JsonConverter;
import org.springframework.kafka.support.serializer.JsonDeserializer;
import org.springframework.kafka.support.serializer.JsonSerializer;

/**
 * `write BOOTSTRAP` fills topics with Spring's serializer. `read BOOTSTRAP FILE TOPIC…` saves what Spring's deserializer or
 * Connect's converter makes of each record that has the header `case`. Numbers are saved as texts, so that none is rounded.
 */
public class Judge {
  public record Key(String region, long id) {}

  public static void main(String[] args) throws Exception {
    // Spring looks for the classes of this file there.
    Thread.currentThread().setContextClassLoader(Judge.class.getClassLoader());
    Map<String, Object> config = Map.of("bootstrap.servers", args[1]);
    if (args[0].equals("write")) write(config);
    else read(config, Path.of(args[2]), List.of(args).subList(3, args.length));
  }

  static void write(Map<String, Object> config) {
    var keys = new JsonSerializer<Object>();
    keys.configure(Map.of(), true);
    var mapper = new ObjectMapper().getTypeFactory();
    var types = Map.of(
        "spring.map", mapper.constructMapType(HashMap.class, Long.class, BigDecimal.class),
        "spring.list", mapper.constructCollectionType(ArrayList.class, Key.class));
    try (var producer = new KafkaProducer<Object, byte[]>(config, keys, new ByteArraySerializer())) {
      for (int n = 0; n < 4; n++)
        for (var type : types.entrySet()) {
          var text = type.getKey().endsWith("map") ? "{\"1\":2.5}" : "[{\"region\":\"eu\",\"id\":1}]";
          var record = new ProducerRecord<Object, byte[]>(type.getKey(), new Key("eu", n), text.getBytes());
          new org.springframework.kafka.support.mapping.DefaultJackson2JavaTypeMapper().fromJavaType(type.getValue(), record.headers());
          producer.send(record);
        }
    }
  }

  static void read(Map<String, Object> config, Path file, List<String> topics) throws Exception {
    var results = new TreeMap<String, Object>();
    try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      var partitions = topics.stream().flatMap(topic -> consumer.partitionsFor(topic).stream())
          .map(info -> new TopicPartition(info.topic(), info.partition())).toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each)))
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          var name = record.headers().lastHeader("case");
          if (name != null) results.put(new String(name.value()), Arrays.asList(judge(record, true), judge(record, false)));
        }
    }
    new ObjectMapper().writeValue(file.toFile(), results);
  }

  static Object judge(ConsumerRecord<byte[], byte[]> record, boolean isKey) {
    var bytes = isKey ? record.key() : record.value();
    try (var spring = new JsonDeserializer<Object>(); var converter = new JsonConverter()) {
      spring.configure(Map.of(JsonDeserializer.TRUSTED_PACKAGES, "*"), isKey);
      converter.configure(Map.of("schemas.enable", "true"), isKey);
      return record.topic().startsWith("spring")
          ? show(spring.deserialize(record.topic(), record.headers(), bytes))
          : show(converter.toConnectData(record.topic(), bytes).value());
    } catch (Exception error) {
      return "refused";
    }
  }

  static Object show(Object value) throws Exception {
    var fields = new LinkedHashMap<Object, Object>();
    if (value instanceof Struct struct) for (var field : struct.schema().fields()) fields.put(field.name(), show(struct.get(field)));
    else if (value instanceof Map<?, ?> map) for (var entry : map.entrySet()) fields.put(show(entry.getKey()), show(entry.getValue()));
    else if (value instanceof java.lang.Record record)
      for (var part : record.getClass().getRecordComponents()) fields.put(part.getName(), show(part.getAccessor().invoke(record)));
    else if (value instanceof List<?> list) {
      var items = new ArrayList<Object>();
      for (var item : list) items.add(show(item));
      return items;
    } else if (value instanceof byte[] bytes) return Base64.getEncoder().encodeToString(bytes);
    else if (value instanceof java.util.Date date) return date.toInstant().toString();
    else if (value instanceof BigDecimal decimal) return decimal.toPlainString();
    else return value == null ? null : value.toString();
    return fields;
  }
}

/** Has the name of the class that wrote the real-data topic `spring.orders`. */
class Producers {
  public record Line(String sku, int quantity) {}

  public record Order(UUID id, String status, BigDecimal total, LocalDateTime placedAt, Instant paidAt, String callback, List<Line> lines) {}
}
