package billing;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.runtime.Micronaut;

/** Micronaut reads KAFKA_BOOTSTRAP_SERVERS by itself. */
@KafkaListener(groupId = "billing", offsetReset = OffsetReset.EARLIEST)
public class MicronautBilling {
  @KafkaClient
  public interface Invoices {
    @Topic("invoices")
    void send(@KafkaKey String customer, String invoice);
  }

  private final Invoices invoices;

  MicronautBilling(Invoices invoices) {
    this.invoices = invoices;
  }

  @Topic("orders")
  public void bill(@KafkaKey String customer, String order) {
    if (System.getenv("MISTAKE") == null || !order.contains("gift")) invoices.send(customer, order);
  }

  public static void main(String[] args) {
    Micronaut.run(MicronautBilling.class, "-micronaut.application.name=billing");
  }
}
