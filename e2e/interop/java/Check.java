import java.util.Objects;
import java.util.Properties;

/** Helpers for the Java test programs. They compare results and create client configs. */
final class Check {
  private Check() {}

  /** Prints the reason for the failure and exits. `npm run interop` shows this reason. */
  static void fail(String reason) {
    System.out.println("FAILED: " + reason);
    Runtime.getRuntime().halt(1);
  }

  static void same(String what, Object actual, Object expected) {
    if (!Objects.equals(actual, expected)) fail(what + ": expected " + expected + ", got " + actual);
  }

  /** Returns the innermost cause, which is the original error of the broker or the client. */
  static Throwable causeOf(Throwable error) {
    Throwable cause = error;
    while (cause.getCause() != null) cause = cause.getCause();
    return cause;
  }

  /** Returns client configs. `entries` contains alternating names and values. */
  static Properties config(String bootstrap, String... entries) {
    Properties config = new Properties();
    config.put("bootstrap.servers", bootstrap);
    for (int i = 0; i < entries.length; i += 2) config.put(entries[i], entries[i + 1]);
    return config;
  }
}
