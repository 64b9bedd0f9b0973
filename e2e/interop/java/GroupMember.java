import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Java member of `mixed-group.ts`, which describes its arguments. */
public class GroupMember {
  private static volatile boolean isStopping;

  public static void main(String[] args) throws Exception {
    String name = args[1];
    boolean isTransactional = !args[3].isEmpty();
    var assignor = args[2].equals("range") ? RangeAssignor.class : CooperativeStickyAssignor.class;
    var consumerConfig = Check.config(args[0], "group.id", "mixed", "client.id", name, "auto.offset.reset", "earliest",
        "enable.auto.commit", "false", "isolation.level", "read_committed", "session.timeout.ms", "6000",
        "heartbeat.interval.ms", "300", "partition.assignment.strategy", assignor.getName());
    var producerConfig = isTransactional ? Check.config(args[0], "transactional.id", args[3]) : Check.config(args[0]);
    var hasClosed = new java.util.concurrent.CompletableFuture<Void>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopping = true;
      hasClosed.join();
      Runtime.getRuntime().halt(0);
    }));
    try (var consumer = new KafkaConsumer<>(consumerConfig, new StringDeserializer(), new StringDeserializer());
        var producer = new KafkaProducer<>(producerConfig, new StringSerializer(), new StringSerializer())) {
      if (isTransactional) producer.initTransactions();
      consumer.subscribe(List.of("input"));
      while (!isStopping) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
        if (records.isEmpty()) continue;
        if (isTransactional) producer.beginTransaction();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (var record : records) {
          producer.send(new ProducerRecord<>("output", name, record.value()));
          offsets.put(new TopicPartition("input", record.partition()), new OffsetAndMetadata(record.offset() + 1));
        }
        producer.flush();
        try {
          if (isTransactional) {
            producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
            producer.commitTransaction();
          } else consumer.commitSync(offsets);
        } catch (KafkaException error) {
          Throwable cause = Check.causeOf(error);
          if (!(cause instanceof CommitFailedException || cause instanceof RebalanceInProgressException)) throw error;
          if (isTransactional) producer.abortTransaction();
          for (var partition : records.partitions()) {
            if (consumer.assignment().contains(partition)) consumer.seek(partition, records.records(partition).get(0).offset());
          }
        }
      }
    } catch (RuntimeException error) {
      error.printStackTrace();
      Check.fail(error.toString());
    }
    hasClosed.complete(null);
  }
}
