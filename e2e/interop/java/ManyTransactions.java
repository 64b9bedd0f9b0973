import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Usage: ManyTransactions BOOTSTRAP. Runs transactions with small batches. Each transaction starts with one partition
 * and gradually adds five more.
 */
public class ManyTransactions {
  private static final String TOPIC = "storm";
  private static final int PRODUCERS = 10;
  private static final int TRANSACTIONS = 5;
  private static final int RECORDS = 600;

  public static void main(String[] args) throws Exception {
    try (Admin admin = Admin.create(Check.config(args[0]))) {
      admin.createTopics(List.of(new NewTopic(TOPIC, Optional.of(6), Optional.empty()))).all().get();
    }
    int failed = 0;
    Throwable first = null;
    for (int id = 0; id < PRODUCERS; id++) {
      try {
        produce(args[0], "storm-" + id);
      } catch (Exception error) {
        failed++;
        if (first == null) first = Check.causeOf(error);
      }
    }
    if (failed > 0) Check.fail(failed + " of " + PRODUCERS + " producers failed, the first with " + first);
  }

  private static void produce(String bootstrap, String transactionalId) {
    var config = Check.config(bootstrap, "transactional.id", transactionalId, "batch.size", "1000", "linger.ms", "0");
    try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      for (int transaction = 0; transaction < TRANSACTIONS; transaction++) {
        producer.beginTransaction();
        for (int i = 0; i < RECORDS; i++) {
          int partition = i % (1 + i / 100);
          producer.send(new ProducerRecord<>(TOPIC, partition, "k", "v".repeat(50)));
        }
        producer.commitTransaction();
      }
    }
  }
}
