package dev.loupe.kafka;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import java.util.List;

/**
 * A decoded record. Avro and Protobuf are JSON text. {@code binaryParts} names the parts that are bytes, written as
 * {@code base64:…}: {@code key}, {@code value}, {@code headers.0}.
 */
public record TestRecord(
    int partition, long offset, long timestampMs, String key, String value, List<Header> headers, List<String> binaryParts) {

  /** The value can be null. */
  public record Header(String name, String value) {}

  static TestRecord from(JsonObject json) {
    return new TestRecord(
        json.getInt("partition"),
        json.getLong("offset"),
        Long.parseLong(json.get("timestampMs").toString()),
        json.getString("key"),
        json.getString("value"),
        json.getArray("headers").stream()
            .map(JsonArray.class::cast)
            .map(pair -> new Header(pair.getString(0), pair.getString(1)))
            .toList(),
        json.getArray("binaryParts", new JsonArray()).stream().map(String::valueOf).toList());
  }
}
