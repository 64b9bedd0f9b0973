package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.loupe.kafka.LoupeTest;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext;

/** The same 20 tests of the example application, with three ways to get a clean cluster for each. */
@SpringBootTest(properties = "spring.kafka.consumer.auto-offset-reset=earliest")
@Import(CleanClusters.Inbox.class)
abstract class CleanClusters {
  static class Inbox {
    final BlockingQueue<String> invoices = new LinkedBlockingQueue<>();

    @KafkaListener(topics = "invoices", groupId = "inbox")
    void receive(String invoice) {
      invoices.add(invoice);
    }
  }

  @RepeatedTest(20)
  void bills(@Autowired KafkaTemplate<String, String> kafka, @Autowired Inbox inbox) throws InterruptedException {
    var order = UUID.randomUUID().toString();
    kafka.send("orders", order);
    assertEquals("invoice for " + order, inbox.invoices.poll(1, TimeUnit.MINUTES));
  }
}

@EmbeddedKafka(topics = {"orders", "invoices"}, brokerProperties = "group.initial.rebalance.delay.ms=0")
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class Embedded extends CleanClusters {}

@LoupeTest(apply = "../kafka.yaml")
class Reset extends CleanClusters {}

@LoupeTest(apply = "../kafka.yaml")
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class Restart extends CleanClusters {}
