package loupe.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.net.InetAddress;
import java.net.Socket;
import java.util.*;
import org.apache.kafka.connect.data.*;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.errors.*;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;

/**
 * Lets Loupe's own converter do the work, so that Java connectors and built-in ones write the same bytes. Data travels as
 * the envelope of JsonConverter. converter-server.ts has the other end and describes the messages.
 */
public abstract class RegistryConverter implements Converter, Closeable {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int TIMEOUT_MS = 300_000;
  private final JsonConverter json = new JsonConverter();
  private final Map<String, Object> greeting = new HashMap<>();
  private Socket socket;
  private DataInputStream input;
  private DataOutputStream output;

  @Override
  public void configure(Map<String, ?> configs, boolean isKey) {
    Map<String, String> config = new HashMap<>();
    configs.forEach((name, value) -> config.put(name, String.valueOf(value)));
    greeting.putAll(Map.of("name", getClass().getName(), "isKey", isKey, "config", config));
    json.configure(Map.of("replace.null.with.default", "false"), isKey);
  }

  @Override
  public byte[] fromConnectData(String topic, Schema schema, Object value) {
    return value == null ? null : call('W', topic, json.fromConnectData(topic, schema, value));
  }

  @Override
  public SchemaAndValue toConnectData(String topic, byte[] bytes) {
    byte[] text = bytes == null ? null : call('R', topic, bytes);
    if (text == null) return SchemaAndValue.NULL;
    try {
      JsonNode envelope = MAPPER.readTree(text);
      Schema schema = json.asConnectSchema(envelope.get("schema"));
      if (schema == null) return json.toConnectData(topic, text);
      return new SchemaAndValue(schema, read(schema, envelope.get("payload")));
    } catch (IOException cause) {
      throw new DataException(cause);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (socket != null) socket.close();
    socket = null;
  }

  /** JsonConverter would read NaN, the infinities and -0.0 as 0. */
  private static Object read(Schema schema, JsonNode node) throws IOException {
    if (node == null || node.isNull()) return null;
    switch (String.valueOf(schema.name())) {
      case Decimal.LOGICAL_NAME: return Decimal.toLogical(schema, node.binaryValue());
      case Date.LOGICAL_NAME: return Date.toLogical(schema, node.intValue());
      case Time.LOGICAL_NAME: return Time.toLogical(schema, node.intValue());
      case Timestamp.LOGICAL_NAME: return Timestamp.toLogical(schema, node.longValue());
      default: break;
    }
    String type = schema.type().name();
    switch (type) {
      case "BOOLEAN": return node.booleanValue();
      case "INT8": return (byte) node.intValue();
      case "INT16": return node.shortValue();
      case "INT32": return node.intValue();
      case "INT64": return node.longValue();
      case "FLOAT32": return Float.parseFloat(node.asText());
      case "FLOAT64": return Double.parseDouble(node.asText());
      case "STRING": return node.textValue();
      case "BYTES": return node.binaryValue();
      case "ARRAY":
        List<Object> items = new ArrayList<>();
        for (JsonNode item : node) items.add(read(schema.valueSchema(), item));
        return items;
      case "MAP":
        Map<Object, Object> map = new LinkedHashMap<>();
        if (node.isArray())
          for (JsonNode pair : node) map.put(read(schema.keySchema(), pair.get(0)), read(schema.valueSchema(), pair.get(1)));
        for (Map.Entry<String, JsonNode> entry : node.properties())
          map.put(entry.getKey(), read(schema.valueSchema(), entry.getValue()));
        return map;
      default:
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) struct.put(field, read(field.schema(), node.get(field.name())));
        return struct;
    }
  }

  private synchronized byte[] call(char kind, String topic, byte[] bytes) {
    try {
      if (socket == null) open();
      return exchange(kind, topic, bytes);
    } catch (IOException cause) {
      socket = null;
      throw new RetriableException("The converter has lost its connection to Loupe.", cause);
    }
  }

  private void open() throws IOException {
    String[] access = System.getenv("LOUPE_CONVERTERS").split(":");
    Socket opened = new Socket(InetAddress.getByName("127.0.0.1"), Integer.parseInt(access[0]));
    opened.setTcpNoDelay(true);
    opened.setSoTimeout(TIMEOUT_MS);
    input = new DataInputStream(new BufferedInputStream(opened.getInputStream()));
    output = new DataOutputStream(new BufferedOutputStream(opened.getOutputStream()));
    try {
      exchange('C', access[1], MAPPER.writeValueAsBytes(greeting));
      socket = opened;
    } finally {
      if (socket == null) opened.close();
    }
  }

  private byte[] exchange(char kind, String text, byte[] bytes) throws IOException {
    byte[] head = String.valueOf(text).getBytes(UTF_8);
    output.writeInt(3 + head.length + bytes.length);
    output.writeByte(kind);
    output.writeShort(head.length);
    output.write(head);
    output.write(bytes);
    output.flush();
    byte[] reply = new byte[input.readInt() - 1];
    int result = input.readByte();
    input.readFully(reply);
    if (result == 'T') throw new RetriableException(new String(reply, UTF_8));
    if (result == 'E') throw new DataException(new String(reply, UTF_8));
    return result == 'N' ? null : reply;
  }
}
