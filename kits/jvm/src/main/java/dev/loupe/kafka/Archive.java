package dev.loupe.kafka;

import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import java.io.IOException;
import java.net.JarURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.UUID;

/** Unpacks the jar of this platform, once for each user. */
final class Archive {
  private Archive() {}

  /** Returns the command that starts a cluster. */
  static List<String> findCommand() throws IOException, JsonParserException {
    var override = System.getenv().getOrDefault("LOUPE_ARCHIVE", "");
    var folder = override.isEmpty() ? unpack() : Path.of(override);
    var found = JsonParser.object().from(Files.readString(folder.resolve("package.json"))).getString("version");
    var kit = new Properties();
    try (var input = Archive.class.getResourceAsStream("/META-INF/maven/dev.loupe.kafka/loupe-junit/pom.properties")) {
      kit.load(input);
    }
    if (!found.equals(kit.get("version"))) {
      throw new LoupeException("loupe-junit is version " + kit.get("version") + ", but its archive is " + found + ".");
    }
    var node = folder.resolve(platform().startsWith("windows") ? "node.exe" : "node");
    return List.of(node.toString(), folder.resolve("dist/main/cluster.js").toString(), "--for-tests");
  }

  private static String platform() {
    var system = System.getProperty("os.name").toLowerCase(Locale.ROOT).split(" ")[0].replaceAll("^mac$", "macos");
    return system + "-" + System.getProperty("os.arch").replaceAll("amd64|x86_64", "x64").replace("aarch64", "arm64");
  }

  private static synchronized Path unpack() throws IOException {
    var prefix = "loupe-archive/" + platform() + "/";
    var url = Archive.class.getResource("/" + prefix + "package.json");
    if (url == null || !(url.openConnection() instanceof JarURLConnection connection)) {
      throw new LoupeException("The jar loupe-" + platform() + " is not on the class path. "
          + "Loupe has one for linux, macos and windows, on x64 and arm64.");
    }
    var jar = connection.getJarFile();
    var entries = jar.stream().filter(entry -> entry.getName().startsWith(prefix) && !entry.isDirectory()).toList();
    var home = Path.of(System.getProperty("user.home"), ".cache", "loupe").toString();
    var cache = Path.of(System.getenv().getOrDefault("LOUPE_CACHE", home));
    var folder = cache.resolve(platform() + "-" + entries.stream().mapToLong(entry -> entry.getCrc()).sum());
    if (Files.isDirectory(folder)) return folder;
    var draft = cache.resolve("unpacking-" + UUID.randomUUID());
    try {
      for (var entry : entries) {
        var file = draft.resolve(entry.getName().substring(prefix.length()));
        Files.createDirectories(file.getParent());
        try (var input = jar.getInputStream(entry)) {
          Files.copy(input, file);
        }
      }
      for (var name : List.of("node", "bin/loupe")) draft.resolve(name).toFile().setExecutable(true, false);
      Files.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException error) {
      delete(draft);
      // A parallel test worker may have been quicker.
      if (!Files.isDirectory(folder)) {
        throw new LoupeException("Loupe cannot be unpacked in " + cache + ". Set LOUPE_CACHE to another folder.", error);
      }
    }
    return folder;
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) return;
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    }
  }
}
