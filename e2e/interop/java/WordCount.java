import java.util.Arrays;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Counts the words in the topic `lines` with exactly-once semantics, and writes the counts to the topic `counts`. Runs
 * until it is stopped. Usage: WordCount BOOTSTRAP STATE_FOLDER [CONFIG VALUE]...
 */
public class WordCount {
  public static void main(String[] args) throws InterruptedException {
    var config = Check.config(args[0], "application.id", "word-count", "processing.guarantee", "exactly_once_v2",
        "state.dir", args[1], "num.stream.threads", "2", "commit.interval.ms", "100",
        // Disable the cache, so that every word produces an output record. This lets the test detect duplicated or lost
        // words.
        "statestore.cache.max.bytes", "0",
        "consumer.auto.offset.reset", "earliest", "consumer.session.timeout.ms", "6000",
        "replication.factor", "-1",
        "default.key.serde", Serdes.StringSerde.class.getName(), "default.value.serde", Serdes.StringSerde.class.getName());
    for (int i = 2; i < args.length; i += 2) config.put(args[i], args[i + 1]);
    var builder = new StreamsBuilder();
    builder.<String, String>stream("lines")
        .flatMapValues(line -> Arrays.asList(line.split(" ")))
        .groupBy((key, word) -> word)
        .count()
        .toStream()
        .mapValues(count -> Long.toString(count))
        .to("counts", Produced.with(Serdes.String(), Serdes.String()));
    var streams = new KafkaStreams(builder.build(), config);
    streams.setStateListener((state, before) -> System.out.println(state));
    streams.setUncaughtExceptionHandler(error -> {
      Check.fail(Check.causeOf(error).toString());
      return null;
    });
    streams.start();
    if (!config.containsKey("application.server")) return;
    while (true) {
      Thread.sleep(500);
      if (streams.state() != KafkaStreams.State.RUNNING) continue;
      System.out.println("partitions by server " + streams.metadataForAllStreamsClients().stream()
          .map(server -> server.port() + "=" + server.topicPartitions().size()).sorted().toList());
    }
  }
}
