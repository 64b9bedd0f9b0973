package dev.loupe.kafka;

import com.grack.nanojson.JsonObject;

/** Something that is wrong with a client. The severity is serious, warning or hint. */
public record Finding(String kind, String severity, String client, String message, String evidence) {
  static Finding from(JsonObject json) {
    return new Finding(json.getString("kind"), json.getString("severity"), json.getString("client"),
        json.getString("message"), json.getString("evidence"));
  }
}
