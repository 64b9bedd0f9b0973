package copy;

import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * A generated application that sets no client id. Arguments: BOOTSTRAP NAME COMMIT FILTERS FAN-OUT, and then properties.
 * With `early`, its listener does not wait for its writes, like most listeners.
 */
@SpringBootApplication
public class Copy {
  private static String[] choices;
  @Autowired private KafkaTemplate<String, String> template;

  public static void main(String[] args) {
    choices = args;
    System.setProperty("spring.application.name", args[1]);
    System.setProperty("spring.kafka.bootstrap-servers", args[0]);
    System.setProperty("spring.kafka.consumer.group-id", args[1]);
    System.setProperty("spring.kafka.consumer.auto-offset-reset", "earliest");
    System.setProperty("spring.kafka.consumer.properties.session.timeout.ms", "6000");
    System.setProperty("spring.kafka.consumer.properties.heartbeat.interval.ms", "500");
    System.setProperty("logging.level.root", "error");
    if (args[2].equals("transaction")) System.setProperty("spring.kafka.producer.transaction-id-prefix", "tx-" + args[1] + "-");
    SpringApplication.run(Copy.class, args);
  }

  @Bean
  NewTopic output() {
    return new NewTopic(choices[1] + ".out", 1, (short) 1);
  }

  @KafkaListener(topics = "${spring.application.name}.in")
  void copy(String value) throws Exception {
    if (choices[3].equals("true") && value.contains("\"test\"")) return;
    for (int part = 0; part < Integer.parseInt(choices[4]); part++) {
      var output = "{\"order\":{\"ref\":\"%s\"},\"part\":%d}".formatted(value.split("\"")[3], part);
      var written = template.send(choices[1] + ".out", output);
      if (choices[2].equals("after")) written.get();
    }
  }
}
