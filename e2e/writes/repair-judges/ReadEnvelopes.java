import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigDecimal;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import org.apache.kafka.connect.data.*;
import org.apache.kafka.connect.json.JsonConverter;

/** `IN OUT`: for each line of Base64, saves what JsonConverter reads, or why it or a sink would refuse the record. */
public class ReadEnvelopes {
  static final ObjectMapper JSON = new ObjectMapper();

  public static void main(String[] args) throws Exception {
    var results = new ArrayList<Object>();
    try (var converter = new JsonConverter()) {
      converter.configure(Map.of("schemas.enable", "true"), false);
      for (var line : Files.readAllLines(Path.of(args[0])))
        try {
          var bytes = Base64.getDecoder().decode(line);
          var data = converter.toConnectData("t", bytes);
          // The converter cuts a number that is too large without a word, which only writing it again shows.
          var again = JSON.readTree(converter.fromConnectData("t", data.schema(), data.value()));
          var written = JSON.readTree(bytes);
          if (!isSame(again.get("payload"), written.get("payload")))
            throw new IllegalStateException("read as " + again.get("payload"));
          results.add(Map.of("schema", written.get("schema").toString(), "read", show(data.schema(), data.value())));
        } catch (Exception error) {
          results.add(Map.of("refused", error.toString()));
        }
    }
    JSON.writeValue(Path.of(args[1]).toFile(), results);
  }

  /** Compares the numbers. A field that was removed does not count. */
  static boolean isSame(com.fasterxml.jackson.databind.JsonNode read, com.fasterxml.jackson.databind.JsonNode written) {
    if (!read.isObject()) return !read.isNumber() || read.asDouble() == written.asDouble();
    for (var field : read.properties())
      if (written.has(field.getKey()) && !isSame(field.getValue(), written.get(field.getKey()))) return false;
    return true;
  }

  static Object show(Schema schema, Object value) throws Exception {
    if (value == null) return null;
    var fields = new LinkedHashMap<String, Object>();
    if (value instanceof Struct struct) {
      for (var field : schema.fields()) fields.put(field.name(), show(field.schema(), struct.get(field)));
      return fields;
    }
    var parameters = schema.parameters() == null ? Map.<String, String>of() : schema.parameters();
    switch (schema.name() == null ? "" : schema.name()) {
      case "io.debezium.data.Json" -> JSON.reader().with(com.fasterxml.jackson.databind.DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree((String) value);
      case "io.debezium.data.Uuid" -> UUID.fromString((String) value);
      case "io.debezium.time.ZonedTimestamp" -> OffsetDateTime.parse((String) value);
      case "io.debezium.time.MicroTime" -> LocalTime.ofNanoOfDay((Long) value * 1000);
      case "io.debezium.data.Enum" -> List.of(parameters.get("allowed").split(",")).get(List.of(parameters.get("allowed").split(",")).indexOf(value));
      default -> {}
    }
    if (value instanceof BigDecimal decimal && decimal.precision() > Integer.parseInt(parameters.get("connect.decimal.precision")))
      throw new ArithmeticException("too many digits: " + decimal);
    if (value instanceof byte[] bytes) return Base64.getEncoder().encodeToString(bytes);
    return value instanceof java.util.Date date ? date.toInstant().toString() : value.toString();
  }
}
