import java.nio.file.*;
import java.util.*;
import org.apache.kafka.connect.json.JsonConverter;

/** Reads each line of a file with JsonConverter, and prints it as the converter writes that value. */
public class Envelopes {
  public static void main(String[] args) throws Exception {
    try (var converter = new JsonConverter()) {
      converter.configure(Map.of("schemas.enable", "true"), false);
      for (var line : Files.readAllLines(Path.of(args[0]))) {
        var read = converter.toConnectData("t", line.getBytes("UTF-8"));
        System.out.println(new String(converter.fromConnectData("t", read.schema(), read.value()), "UTF-8"));
      }
    }
  }
}
