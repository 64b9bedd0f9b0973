import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

/**
 * Builds the topology of each JSON line on standard input, runs its records through TopologyTestDriver, and writes the
 * output as a JSON line. `streams/topology-cases.ts` defines the operators. Usage: RunTopologies RESULT_FILE STATE_FOLDER
 */
@SuppressWarnings({"unchecked", "rawtypes", "deprecation"})
public class RunTopologies {
  static final ObjectMapper JSON = new ObjectMapper();
  static final Serde<String> TEXT = Serdes.String();
  static final ValueJoiner<String, String, String> PAIR = (left, right) -> left + "&" + right;
  static final Initializer<String> EMPTY = () -> "1";
  static final Aggregator<String, String, String> APPEND = (key, value, text) -> text + "+" + value;

  final StreamsBuilder builder = new StreamsBuilder();
  final ArrayDeque<Object> stack = new ArrayDeque<>();
  Serde keySerde = TEXT;

  public static void main(String[] args) throws Exception {
    try (var results = new PrintWriter(args[0]); var input = new BufferedReader(new InputStreamReader(System.in))) {
      for (String line; (line = input.readLine()) != null; )
        results.println(JSON.writeValueAsString(new RunTopologies().run(JSON.readTree(line), args[1])));
    }
  }

  List<String> run(JsonNode topologyCase, String stateFolder) {
    for (var operator : topologyCase.get("operators")) stack.push(apply(operator));
    var result = stack.pop();
    (result instanceof KTable table ? table.toStream() : (KStream) result).to("out", Produced.with(keySerde, TEXT));
    var config = new Properties();
    config.put("state.dir", stateFolder);
    config.put("statestore.cache.max.bytes", "0");
    config.put("default.key.serde", Serdes.StringSerde.class);
    config.put("default.value.serde", Serdes.StringSerde.class);
    // By default, final and unmatched results also wait for a second of the wall clock.
    config.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
    config.put("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
    var lines = new ArrayList<String>();
    try (var driver = new TopologyTestDriver(builder.build(), config)) {
      var output = driver.createOutputTopic("out", new ByteArrayDeserializer(), new StringDeserializer());
      int index = 0;
      for (var record : topologyCase.get("records")) {
        driver.createInputTopic(record.get("topic").asText(), new StringSerializer(), new StringSerializer())
            .pipeInput(record.get("key").textValue(), record.get("value").textValue(), record.get("timestampMs").asLong());
        for (var written : output.readRecordsToList())
          lines.add(index + ": " + (written.key() == null ? null : HexFormat.of().formatHex(written.key())) + " " + written.value() + " " + written.timestamp());
        index += 1;
      }
    }
    return lines;
  }

  Object apply(JsonNode operator) {
    Function<String, Duration> duration = name -> Duration.ofMillis(operator.get(name).asLong());
    var type = operator.path("type").asText();
    switch (operator.get("name").asText()) {
      case "stream": return builder.stream(operator.get("topic").asText());
      case "table":
        return operator.get("hasStore").asBoolean()
            ? builder.table(operator.get("topic").asText(), Materialized.as("store-" + operator.get("topic").asText()))
            : builder.table(operator.get("topic").asText());
      case "selectKey": return stream().selectKey((key, value) -> keyIn(value));
      case "toTable": return stream().toTable();
      case "filter": return ((KTable<Object, String>) stack.pop()).filter((key, value) -> value.charAt(value.length() - 1) % 3 != 0);
      case "mapValues": return table().mapValues(value -> value + "1");
      case "regroup":
        return table().groupBy((key, value) -> KeyValue.pair(keyIn(value), value)).aggregate(EMPTY, APPEND, (key, value, text) -> text + "-" + value);
      case "aggregate": return stream().groupByKey().aggregate(EMPTY, APPEND);
      case "windows": return aggregateWindows(operator, duration);
      case "suppressUntilClose": return ((KTable) stack.pop()).suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
      case "suppressForTime":
        return table().suppress(Suppressed.untilTimeLimit(duration.apply("waitMs"), Suppressed.BufferConfig.maxRecords(operator.get("maxRecords").asLong())));
      case "streamJoin": {
        var window = operator.get("window");
        var windows = (window.get("emitUnmatched").asText().equals("at-once")
                ? JoinWindows.of(Duration.ofMillis(100))
                : JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(100), Duration.ofMillis(window.get("graceMs").asLong())))
            .before(Duration.ofMillis(window.get("beforeMs").asLong())).after(Duration.ofMillis(window.get("afterMs").asLong()));
        var right = stream();
        var left = stream();
        return type.equals("inner") ? left.join(right, PAIR, windows) : type.equals("left") ? left.leftJoin(right, PAIR, windows) : left.outerJoin(right, PAIR, windows);
      }
      case "lookup": {
        var right = table();
        return type.equals("inner") ? stream().join(right, PAIR) : stream().leftJoin(right, PAIR);
      }
      case "globalLookup": {
        GlobalKTable<String, String> right = builder.globalTable("b");
        KeyValueMapper<String, String, String> lookupKey = (key, value) -> keyIn(value);
        return type.equals("inner") ? stream().join(right, lookupKey, PAIR) : stream().leftJoin(right, lookupKey, PAIR);
      }
      case "tableJoin": {
        var right = table();
        var left = table();
        return type.equals("inner") ? left.join(right, PAIR) : type.equals("left") ? left.leftJoin(right, PAIR) : left.outerJoin(right, PAIR);
      }
      case "foreignKeyJoin": {
        var right = table();
        Function<String, String> foreignKey = RunTopologies::keyIn;
        return type.equals("inner") ? table().join(right, foreignKey, PAIR) : table().leftJoin(right, foreignKey, PAIR);
      }
      default: throw new IllegalArgumentException(operator.toString());
    }
  }

  Object aggregateWindows(JsonNode operator, Function<String, Duration> duration) {
    var grouped = stream().groupByKey();
    var size = duration.apply("sizeMs");
    var grace = duration.apply("graceMs");
    var isFinal = operator.get("isFinal").asBoolean();
    var emit = isFinal ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
    Materialized store = Materialized.with(TEXT, TEXT);
    if (isFinal) store = store.withRetention(Duration.ofHours(1));
    var type = operator.get("type").asText();
    keySerde = type.equals("session") ? new WindowedSerdes.SessionWindowedSerde<>(TEXT) : new WindowedSerdes.TimeWindowedSerde<>(TEXT, size.toMillis());
    if (type.equals("session"))
      return grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace)).emitStrategy(emit)
          .aggregate(EMPTY, APPEND, (key, left, right) -> left + "|" + right, store);
    var windowed = type.equals("sliding")
        ? grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, grace))
        : grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace).advanceBy(duration.apply("advanceMs")));
    return windowed.emitStrategy(emit).aggregate(EMPTY, APPEND, store);
  }

  static String keyIn(String value) {
    return value == null || value.startsWith("z") ? null : value.substring(0, 1);
  }

  KStream<String, String> stream() {
    return (KStream<String, String>) stack.pop();
  }

  KTable<String, String> table() {
    return (KTable<String, String>) stack.pop();
  }
}
