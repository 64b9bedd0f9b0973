import { formatShellCommand } from './shell-command.ts'

/** A whole test file for the JSON of a fault. It has only texts and numbers, so it is also valid Python. */
export const TEST_SNIPPETS = {
  pytest: (json: string) => `def test_survives_fault(loupe):
    # Start your application with loupe.bootstrap_servers.
    loupe.add_fault(${JSON.stringify(JSON.parse(json), null, 4)
      .replaceAll(/\n {8}|\n {4}(?=})/g, ' ')
      .replaceAll('\n', '\n    ')})
    # Give it work, then call loupe.wait_until_caught_up(group).
    assert loupe.findings("serious") == []`,
  JUnit: (json: string) => `import dev.loupe.kafka.*;
import java.util.List;
import org.junit.jupiter.api.*;

@LoupeTest
class FaultTest {
  @Test
  void survivesFault(Loupe loupe) {
    // Start your application with loupe.bootstrapServers().
    loupe.addFault(${JSON.stringify(json)});
    // Give it work, then call loupe.waitUntilCaughtUp(group).
    Assertions.assertEquals(List.of(), loupe.seriousFindings());
  }
}`,
  curl: (json: string) => `# Run this file with: loupe run --check -- sh -e FILE
${formatShellCommand(['curl', '--fail-with-body', '--json', json])} \\
  -H "Authorization: Bearer $LOUPE_CONTROL_TOKEN" "$LOUPE_CONTROL_URL/faults"
# Run your application with $KAFKA_BOOTSTRAP_SERVERS.`,
}
