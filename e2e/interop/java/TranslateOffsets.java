import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.mirror.RemoteClusterUtils;

/** Prints what Java reads from the heartbeats and checkpoints of a target. Arguments: bootstrap, source alias, groups. */
public final class TranslateOffsets {
  public static void main(String[] args) throws Exception {
    Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", args[0]));
    System.out.println("hops " + RemoteClusterUtils.replicationHops(config, args[1]));
    for (int i = 2; i < args.length; i++) {
      String group = args[i];
      RemoteClusterUtils.translateOffsets(config, args[1], group, Duration.ofSeconds(30))
          .forEach((partition, offset) -> System.out.println(group + " " + partition + " " + offset.offset() + " " + offset.metadata()));
    }
  }
}
