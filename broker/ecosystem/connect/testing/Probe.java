import java.io.*;
import java.math.BigDecimal;
import java.nio.file.*;
import java.util.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.*;
import org.apache.kafka.connect.data.*;
import org.apache.kafka.connect.sink.*;
import org.apache.kafka.connect.source.*;

/** Plugins for the tests of the Java worker. They write what happens to them into the file of the setting `log`. */
public class Probe {
  static final Schema SCHEMA = SchemaBuilder.struct().name("Row")
    .field("name", Schema.STRING_SCHEMA).field("id", Schema.INT64_SCHEMA).field("ratio", Schema.FLOAT64_SCHEMA)
    .field("price", Decimal.schema(3)).field("at", Timestamp.SCHEMA).field("note", Schema.OPTIONAL_STRING_SCHEMA)
    .field("tags", SchemaBuilder.array(Schema.INT32_SCHEMA).build())
    .field("sizes", SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.BOOLEAN_SCHEMA).build()).build();

  static Struct toRow(String name) {
    return new Struct(SCHEMA).put("name", name).put("id", 9007199254740993L).put("ratio", name.equals("nan") ? Double.NaN : 0.1)
      .put("price", new BigDecimal("12345678901234567890.120")).put("at", new java.util.Date(1700000000123L))
      .put("tags", List.of(1, 2)).put("sizes", Map.of("\u00e9", true));
  }

  static void log(Map<String, String> config, String line) {
    try {
      Files.writeString(Path.of(config.get("log")), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
  }

  public static class Source extends SourceConnector {
    private Map<String, String> config;
    public String version() { return "1"; }
    public void start(Map<String, String> given) { config = given; log(config, "connector starts"); }
    public void stop() { log(config, "connector stops"); }
    public ConfigDef config() { return new ConfigDef(); }
    public Class<? extends Task> taskClass() { return Subscriber.class; }
    public List<Map<String, String>> taskConfigs(int count) { return List.of(config); }
  }

  /** Like a subscription, it has no offset, and sees only the files that appear in `folder` after its start. */
  public static class Subscriber extends SourceTask {
    private final Set<String> seen = new HashSet<>();
    private Map<String, String> config;
    public String version() { return "1"; }
    public void start(Map<String, String> given) { config = given; seen.addAll(list()); log(config, "task starts"); }
    public void stop() { log(config, "task stops"); }
    private List<String> list() { return List.of(new File(config.get("folder")).list()); }
    public List<SourceRecord> poll() throws InterruptedException {
      Thread.sleep(100);
      return list().stream().sorted().filter(seen::add)
        .map(name -> new SourceRecord(Map.of(), Map.of(), config.get("topic"), 0, SCHEMA, toRow(name))).toList();
    }
  }

  public static class Sink extends SinkConnector {
    private Map<String, String> config;
    public String version() { return "1"; }
    public void start(Map<String, String> given) { config = given; }
    public void stop() {}
    public ConfigDef config() { return new ConfigDef(); }
    public Class<? extends Task> taskClass() { return Comparer.class; }
    public List<Map<String, String>> taskConfigs(int count) { return List.of(config); }
  }

  public static class Comparer extends SinkTask {
    private Map<String, String> config;
    public String version() { return "1"; }
    public void start(Map<String, String> given) { config = given; }
    public void stop() {}
    public void put(Collection<SinkRecord> records) {
      for (SinkRecord record : records) {
        Struct row = (Struct) record.value();
        Struct sent = toRow(row.getString("name"));
        boolean isSame = SCHEMA.fields().stream().allMatch(field -> Objects.equals(sent.get(field), row.get(field.name())));
        log(config, isSame ? "same " + row.getString("name") : row.toString());
      }
    }
  }

  public static class Keep<R extends ConnectRecord<R>> implements org.apache.kafka.connect.transforms.Transformation<R> {
    public R apply(R record) { return record; }
    public ConfigDef config() { return new ConfigDef(); }
    public void configure(Map<String, ?> config) {}
    public void close() {}
  }
}
