import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.*;

/**
 * The queries of `bench/ecosystem/streams/queries.ts` for Kafka Streams. It answers the same lines as `bench/ecosystem/streams/sql-worker.ts`.
 * Usage: BenchStreams BOOTSTRAP STATE_FOLDER
 */
public class BenchStreams {
  public record Person(String name, String email, String city) {}
  public record Auction(String item, long seller, long reserve, String description) {}
  public record Bid(long bidder, long price, String url, String extra) {}
  public record Visit(long page) {}
  public record Converted(long BIDDER, long PRICE, String EXTRA) {}
  public record Price(long PRICE) {}
  public record Total(long TOTAL) {}
  public record Seller(String NAME, long RESERVE) {}
  public record Item(long PRICE, String ITEM) {}
  public record Statistics(long BIDS, long LOW, long HIGH, long TOTAL) {}
  public record Channel(String CHANNEL) {}

  static final ObjectMapper JSON = new ObjectMapper();
  static final Serde<Long> LONG = Serdes.Long();
  static final Pattern CHANNEL = Pattern.compile("(&|^)channel_id=([^&]*)");
  static final Duration WINDOW = Duration.ofSeconds(10);
  static final Duration GRACE = Duration.ofHours(1);

  public static void main(String[] args) throws IOException {
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      var words = line.split(" ");
      var config = Check.config(args[0], "application.id", words[1], "group.instance.id", "bench", "state.dir", args[1],
          "processing.guarantee", "exactly_once_v2", "commit.interval.ms", "100",
          "statestore.cache.max.bytes", words[2].startsWith("live-") ? "0" : "10485760",
          "dsl.store.suppliers.class", "org.apache.kafka.streams.state.BuiltInDslStoreSuppliers$InMemoryDslStoreSuppliers");
      var builder = new StreamsBuilder();
      define(builder, words[0], words[2], words[1]);
      try (var streams = new KafkaStreams(builder.build(), config)) {
        streams.setStateListener((state, before) -> {
          if (state == KafkaStreams.State.RUNNING) System.out.println("running");
          if (state == KafkaStreams.State.PENDING_ERROR) Runtime.getRuntime().halt(1);
        });
        streams.start();
        input.readLine();
      }
      System.out.println("stopped 0");
    }
  }

  static void define(StreamsBuilder builder, String query, String prefix, String sink) {
    if (query.equals("restore")) {
      writeTotals(builder.stream(prefix + "visits", Consumed.with(LONG, json(Visit.class))).groupByKey().count(), LONG, sink);
      return;
    }
    var auctions = Consumed.with(LONG, json(Auction.class));
    if (query.equals("q8")) {
      builder.stream(prefix + "persons", Consumed.with(LONG, json(Person.class)))
          .join(builder.stream(prefix + "auctions", auctions).selectKey((id, auction) -> auction.seller),
              (person, auction) -> new Seller(person.name, auction.reserve), JoinWindows.ofTimeDifferenceAndGrace(WINDOW, GRACE),
              StreamJoined.with(LONG, json(Person.class), json(Auction.class)))
          .to(sink, Produced.with(LONG, json(Seller.class)));
      return;
    }
    var bids = builder.stream(prefix + "bids", Consumed.with(LONG, json(Bid.class)));
    var windowed = new WindowedSerdes.TimeWindowedSerde<>(LONG, WINDOW.toMillis());
    switch (query) {
      case "q1" -> bids.mapValues(bid -> new Converted(bid.bidder, bid.price * 908 / 1000, bid.extra)).to(sink, Produced.with(LONG, json(Converted.class)));
      case "rekey" -> bids.map((id, bid) -> KeyValue.pair(bid.bidder, new Price(bid.price))).to(sink, Produced.with(LONG, json(Price.class)));
      case "count" -> writeTotals(bids.mapValues(Bid::bidder).groupBy((id, bidder) -> bidder, Grouped.with(LONG, LONG)).count(), LONG, sink);
      case "q2" -> bids.filter((id, bid) -> bid.price % 123 == 0).mapValues(bid -> new Price(bid.price)).to(sink, Produced.with(LONG, json(Price.class)));
      case "q5" -> writeTotals(bids.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW).advanceBy(Duration.ofSeconds(2))).count(), windowed, sink);
      case "q7" -> writeTotals(bids.mapValues(Bid::price).groupByKey(Grouped.with(LONG, LONG)).windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW)).reduce(Math::max), windowed, sink);
      case "q11" -> writeTotals(
          bids.mapValues(Bid::bidder).groupBy((id, bidder) -> bidder, Grouped.with(LONG, LONG)).windowedBy(SessionWindows.ofInactivityGapAndGrace(WINDOW, GRACE)).count(),
          new WindowedSerdes.SessionWindowedSerde<>(LONG), sink);
      case "q13" -> bids.join(builder.table(prefix + "auctions", auctions), (bid, auction) -> new Item(bid.price, auction.item)).to(sink, Produced.with(LONG, json(Item.class)));
      case "q17" -> bids.groupByKey()
          .aggregate(() -> new Statistics(0, Long.MAX_VALUE, 0, 0),
              (id, bid, old) -> new Statistics(old.BIDS + 1, Math.min(old.LOW, bid.price), Math.max(old.HIGH, bid.price), old.TOTAL + bid.price),
              Materialized.with(LONG, json(Statistics.class)))
          .toStream().to(sink, Produced.with(LONG, json(Statistics.class)));
      case "q21" -> bids.mapValues(bid -> {
        var matcher = CHANNEL.matcher(bid.url);
        return new Channel(matcher.find() ? matcher.group(2) : null);
      }).to(sink, Produced.with(LONG, json(Channel.class)));
      default -> throw new IllegalArgumentException(query);
    }
  }

  static <K> void writeTotals(KTable<K, Long> totals, Serde<K> keySerde, String sink) {
    totals.mapValues(Total::new).toStream().to(sink, Produced.with(keySerde, json(Total.class)));
  }

  static <T> Serde<T> json(Class<T> type) {
    var reader = JSON.readerFor(type);
    var writer = JSON.writerFor(type);
    return Serdes.serdeFrom((topic, value) -> {
      try {
        return value == null ? null : writer.writeValueAsBytes(value);
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }, (topic, bytes) -> {
      try {
        return bytes == null ? null : reader.<T>readValue(bytes);
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    });
  }
}
