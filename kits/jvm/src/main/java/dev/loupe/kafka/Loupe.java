package dev.loupe.kafka;

import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A cluster that ends with {@link #close}, or with this JVM. Its methods throw {@link LoupeException}. */
public final class Loupe implements AutoCloseable {
  private static final Duration WAIT = Duration.ofSeconds(30);
  /** How long a call may take beyond its wait. */
  private static final Duration CALL_LIMIT = Duration.ofMinutes(2);
  private static final int MAX_ERROR_CHARACTERS = 4_000;
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();

  /** Parallel tests that share the cluster take turns. */
  final Semaphore turn = new Semaphore(1, true);
  private final String token = UUID.randomUUID().toString();
  private final StringBuffer errors = new StringBuffer();
  private final Process process;
  private final JsonObject addresses;

  /** Starts a cluster with flags of {@code loupe cluster}. */
  public Loupe(String... args) {
    try {
      var builder = new ProcessBuilder(new ArrayList<>(Archive.findCommand()));
      Collections.addAll(builder.command(), args);
      builder.environment().put("LOUPE_CONTROL_TOKEN", token);
      process = builder.start();
      var forwarder = new Thread(this::forwardErrors, "loupe-stderr");
      forwarder.setDaemon(true);
      forwarder.start();
      var line = process.inputReader(StandardCharsets.UTF_8).readLine();
      if (line == null) {
        forwarder.join(WAIT.toMillis());
        throw new LoupeException("The cluster did not start." + errors);
      }
      addresses = JsonParser.object().from(line);
    } catch (IOException | JsonParserException | InterruptedException error) {
      throw new LoupeException("The cluster did not start.", error);
    }
  }

  static Loupe start(LoupeTest settings) {
    var args = new ArrayList<>(List.of(settings.args()));
    for (var file : settings.apply()) args.add("--apply=" + file);
    for (var file : settings.compose()) args.add("--compose=" + file);
    for (var file : settings.serverProperties()) args.add("--server-properties=" + file);
    if (!settings.from().isEmpty()) args.add("--from=" + settings.from());
    return new Loupe(args.toArray(String[]::new));
  }

  public String bootstrapServers() {
    return address("bootstrap");
  }

  public String schemaRegistryUrl() {
    return address("schemaRegistry");
  }

  /** Returns a field of the cluster's JSON line, such as connect, ksql or restProxy, or null. */
  public String address(String name) {
    return addresses.getString(name);
  }

  public void waitUntilAssigned(String group) {
    waitUntilAssigned(group, 1, WAIT);
  }

  /** Waits until the group is stable, and its members fetch every partition of their topics. */
  public void waitUntilAssigned(String group, int members, Duration timeout) {
    waitUntilAssigned(group, members, timeout, List.of());
  }

  /** Also waits for these topics, which the pattern of a consumer may not have found yet. */
  public void waitUntilAssigned(String group, int members, Duration timeout, List<String> topics) {
    await("assigned", Map.of("group", group, "members", members, "topics", topics), timeout);
  }

  public void waitUntilCaughtUp(String group, String... topics) {
    waitUntilCaughtUp(group, WAIT, topics);
  }

  /** Waits until the group has committed every record of the topics, or of all that it reads. */
  public void waitUntilCaughtUp(String group, Duration timeout, String... topics) {
    logWarnings(await("caught-up", topics.length == 0 ? Map.of("group", group) : Map.of("group", group, "topics", topics), timeout));
  }

  public List<TestRecord> waitForRecords(String topic, int count) {
    return waitForRecords(topic, count, "", WAIT);
  }

  /** Waits for at least {@code count} records, and returns all that match a filter such as {@code status = paid}. */
  public List<TestRecord> waitForRecords(String topic, int count, String filter, Duration timeout) {
    return toRecords(await("records", Map.of("topic", topic, "count", count, "filter", filter), timeout));
  }

  public List<TestRecord> records(String topic) {
    return records(topic, "");
  }

  public List<TestRecord> records(String topic, String filter) {
    return toRecords(call("GET", "/topics/" + escape(topic) + "/records?filter=" + escape(filter), ""));
  }

  public JsonObject audit(String from, String to, String match, String group) {
    return audit(JsonWriter.string(Map.of("from", List.of(from), "to", List.of(to), "match", match, "group", group)));
  }

  /** Compares input with output. The JSON has the fields of {@code POST /audit}, whose own limits end the call. */
  public JsonObject audit(String json) {
    return send(request("POST", "/audit", json));
  }

  public void produce(String topic, String key, String value) {
    produce(topic, key, value, Map.of());
  }

  /** Encodes text with the topic's schema, if it has one. A null value is a tombstone. */
  public void produce(String topic, String key, String value, Map<String, String> headers) {
    write(topic, JsonObject.builder().value("key", key).value("value", value).object("headers", headers).done());
  }

  /** Places the key with a partitioner such as {@code murmur2} or {@code crc32}, and not as the topic's producers do. */
  public void produce(String topic, String key, String value, Map<String, String> headers, String partitioner) {
    var record = JsonObject.builder().value("key", key).value("value", value).object("headers", headers).done();
    post("/topics/" + escape(topic) + "/records", Map.of("records", List.of(record), "partitioner", partitioner));
  }

  /** Writes the value as it is, for example one that no consumer can decode. */
  public void produceBytes(String topic, String key, byte[] value) {
    var text = Base64.getEncoder().encodeToString(value);
    write(topic, JsonObject.builder().value("key", key).value("value", text).array("binaryParts", List.of("value")).done());
  }

  public void createTopic(String topic, int partitions, Map<String, String> configs) {
    post("/topics", Map.of("topic", topic, "partitions", partitions, "configs", configs));
  }

  public void compact(String topic) {
    post("/topics/" + escape(topic) + "/compact", Map.of());
  }

  public void applyRetention(String topic) {
    post("/topics/" + escape(topic) + "/retention", Map.of());
  }

  /** Adds a fault rule, or causes a one-time fault. */
  public JsonObject addFault(String json) {
    return call("POST", "/faults", json);
  }

  public void removeFaults() {
    call("DELETE", "/faults", "");
  }

  /** Returns what is wrong with the clients since the last reset. */
  public List<Finding> findings() {
    var reply = call("GET", "/clients", "");
    if (!reply.getArray("gaps").isEmpty()) throw new LoupeException("The findings are incomplete: " + reply.get("gaps"));
    return reply.getArray("findings").stream().map(JsonObject.class::cast).map(Finding::from).toList();
  }

  public List<Finding> seriousFindings() {
    return findings().stream().filter(finding -> finding.severity().equals("serious")).toList();
  }

  /** Returns the cluster to its state after {@code --apply}. */
  public JsonObject reset() {
    return post("/reset", Map.of());
  }

  /** Makes later resets keep the present topics, schemas and settings. */
  public void saveBaseline() {
    logWarnings(post("/baseline", Map.of()));
  }

  /** Like {@link #saveBaseline}, and also keeps the records. */
  public void saveBaselineWithRecords() {
    post("/baseline", Map.of("records", true));
  }

  /** Copies the cluster to a new folder, and returns the command that opens it. */
  public String keepData(Path folder) {
    return post("/keep", Map.of("folder", folder.toAbsolutePath().toString())).getString("command");
  }

  /** Calls any route of the control port. The body is JSON, or empty. */
  public JsonObject call(String method, String path, String body) {
    return send(request(method, path, body).timeout(CALL_LIMIT));
  }

  /** Stops the cluster and deletes its data. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(WAIT.toMillis(), TimeUnit.MILLISECONDS)) process.destroyForcibly();
    } catch (IOException | InterruptedException error) {
      throw new LoupeException("The cluster did not stop.", error);
    }
  }

  boolean isRunning() {
    return process.isAlive();
  }

  private void write(String topic, JsonObject record) {
    post("/topics/" + escape(topic) + "/records", Map.of("records", List.of(record)));
  }

  private JsonObject post(String path, Map<String, ?> fields) {
    return call("POST", path, JsonWriter.string(fields));
  }

  private JsonObject await(String goal, Map<String, ?> fields, Duration timeout) {
    var body = new JsonObject(fields);
    body.put("timeoutMs", timeout.toMillis());
    return send(request("POST", "/wait/" + goal, JsonWriter.string(body)).timeout(CALL_LIMIT.plus(timeout)));
  }

  private HttpRequest.Builder request(String method, String path, String body) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + addresses.getInt("controlPort") + path))
        .header("Authorization", "Bearer " + token)
        .method(method, HttpRequest.BodyPublishers.ofString(body));
  }

  private JsonObject send(HttpRequest.Builder request) {
    try {
      var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      var reply = JsonParser.object().from(response.body());
      if (response.statusCode() != 200) throw new LoupeException(reply.getString("error"));
      return reply;
    } catch (IOException | JsonParserException | InterruptedException error) {
      throw new LoupeException("The cluster does not answer." + errors, error);
    }
  }

  private void forwardErrors() {
    process.errorReader(StandardCharsets.UTF_8).lines().forEach(line -> {
      System.err.println(line);
      if (errors.length() < MAX_ERROR_CHARACTERS) errors.append(' ').append(line);
    });
  }

  private static void logWarnings(JsonObject reply) {
    if (reply.has("warnings")) {
      System.Logger logger = System.getLogger(Loupe.class.getName());
      reply.getArray("warnings").forEach(warning -> logger.log(System.Logger.Level.WARNING, warning));
    }
  }

  private static List<TestRecord> toRecords(JsonObject reply) {
    logWarnings(reply);
    return reply.getArray("records").stream().map(JsonObject.class::cast).map(TestRecord::from).toList();
  }

  private static String escape(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
