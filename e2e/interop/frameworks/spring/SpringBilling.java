package billing;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;

/** The first attempt at a slow order fails, so that order goes through a retry topic. */
@SpringBootApplication
@EnableScheduling
public class SpringBilling {
  private final KafkaTemplate<String, String> kafka;
  private final Set<String> attempted = ConcurrentHashMap.newKeySet();

  SpringBilling(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @RetryableTopic
  @KafkaListener(topics = "orders", groupId = "billing")
  void bill(ConsumerRecord<String, String> order) throws Exception {
    if (System.getenv("MISTAKE") != null && order.value().contains("gift")) return;
    if (order.value().contains("slow") && attempted.add(order.value())) throw new IllegalStateException("Try again");
    kafka.send("invoices", order.key(), order.value()).get();
  }

  public static void main(String[] args) {
    SpringApplication.run(SpringBilling.class, "--spring.application.name=billing",
        "--spring.kafka.bootstrap-servers=" + System.getenv("KAFKA_BOOTSTRAP_SERVERS"),
        "--spring.kafka.consumer.auto-offset-reset=earliest");
  }
}
