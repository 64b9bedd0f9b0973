import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.*;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

/** Reads one config and record per line, and writes the record after the transform `t` with the predicate `p` to a file. */
public class ApplyTransforms {
  /** The same as in `run-pipeline.ts`. */
  static final int PARTITION = 2;
  static final long OFFSET = 7;
  static final long TIMESTAMP_MS = 1_709_212_455_123L;

  static final ObjectMapper JSON = new ObjectMapper();
  static final JsonConverter CONVERTER = new JsonConverter();
  static final SimpleHeaderConverter HEADER_CONVERTER = new SimpleHeaderConverter();

  public static void main(String[] args) throws Exception {
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
    Locale.setDefault(Locale.US);
    CONVERTER.configure(Map.of("replace.null.with.default", "false"), false);
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var output = new PrintStream(args[0], StandardCharsets.UTF_8);
    for (String line; (line = input.readLine()) != null; ) {
      Object result;
      try {
        result = apply(JSON.readTree(line));
      } catch (RuntimeException error) {
        result = Map.of("error", error.toString());
      }
      output.println(JSON.writeValueAsString(result));
    }
    output.close();
  }

  @SuppressWarnings("unchecked")
  static Object apply(JsonNode input) throws Exception {
    Map<String, Object> config = JSON.convertValue(input.get("config"), new TypeReference<>() {});
    SinkRecord record = decode(input.get("record"));
    if (config.get("predicates.p.type") instanceof String type) {
      Predicate<SinkRecord> predicate = Utils.newInstance(type, Predicate.class);
      predicate.configure(Utils.entriesWithPrefix(config, "predicates.p."));
      if (predicate.test(record) == "true".equals(config.get("transforms.t.negate"))) return encode(record);
    }
    Transformation<SinkRecord> transform = Utils.newInstance((String) config.get("transforms.t.type"), Transformation.class);
    transform.configure(Utils.entriesWithPrefix(config, "transforms.t."));
    record = transform.apply(record);
    return record == null ? null : encode(record);
  }

  static SinkRecord decode(JsonNode record) {
    String topic = record.get("topic").asText();
    SchemaAndValue key = CONVERTER.toConnectData(topic, toBytes(record.get("key")));
    SchemaAndValue value = CONVERTER.toConnectData(topic, toBytes(record.get("value")));
    var headers = new ConnectHeaders();
    for (JsonNode header : record.get("headers")) headers.addString(header.get(0).asText(), header.get(1).asText());
    return new SinkRecord(topic, PARTITION, key.schema(), key.value(), value.schema(), value.value(), OFFSET, TIMESTAMP_MS, TimestampType.CREATE_TIME, headers);
  }

  static Object encode(SinkRecord record) {
    String topic = record.topic();
    var headers = new ArrayList<List<String>>();
    for (Header header : record.headers())
      headers.add(Arrays.asList(header.key(), toText(HEADER_CONVERTER.fromConnectHeader(topic, header.key(), header.schema(), header.value()))));
    var result = new HashMap<String, Object>(Map.of("topic", topic, "headers", headers));
    result.put("key", toText(CONVERTER.fromConnectData(topic, record.keySchema(), record.key())));
    result.put("value", toText(CONVERTER.fromConnectData(topic, record.valueSchema(), record.value())));
    return result;
  }

  static byte[] toBytes(JsonNode text) {
    return text.isNull() ? null : text.asText().getBytes(StandardCharsets.UTF_8);
  }

  static String toText(byte[] bytes) {
    return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
  }
}
