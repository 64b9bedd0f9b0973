package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.loupe.kafka.Loupe;
import dev.loupe.kafka.LoupeTest;
import dev.loupe.kafka.TestRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
@LoupeTest(apply = "../kafka.yaml")
class BillingTest {
  @Test
  void billsOnceAfterARefusedWrite(Loupe loupe) {
    loupe.waitUntilAssigned("billing");
    var rule = loupe.addFault("""
        {"match": {"api": "Produce", "topic": "invoices"}, "trigger": {"times": 1}, "effect": {"error": "INVALID_RECORD"}}""");
    loupe.produce("orders", null, "lamp");
    loupe.waitUntilCaughtUp("billing");
    assertEquals(List.of("invoice for lamp"), loupe.records("invoices").stream().map(TestRecord::value).toList());
    assertEquals(1, loupe.call("GET", "/faults/" + rule.get("id"), "").getInt("hitCount"));
    assertEquals(List.of(), loupe.seriousFindings());
  }
}
