import type { AuditRule } from '#broker/model'
import { formatShellCommand } from './shell-command.ts'

/** A rule can miss. A one-time fault fails at once instead. */
function isRule(json: string): boolean {
  return !('action' in JSON.parse(json))
}

/** The value has only texts and numbers, so its JSON is also valid Python. */
function toPython(value: unknown): string {
  return JSON.stringify(value, null, 4)
    .replaceAll(/\n {8}|\n {4}(?=[}\]])/g, ' ')
    .replaceAll('\n', '\n    ')
}

function joinLines(...lines: (string | false | undefined)[]): string {
  return lines.filter((line) => typeof line === 'string').join('\n')
}

/** A whole test file for the JSON of a fault. With an audit rule, it also accounts for every record. */
export const TEST_SNIPPETS = {
  pytest: (json: string, audit?: AuditRule) =>
    joinLines(
      'def test_survives_fault(loupe):',
      '    # Start your application with loupe.bootstrap_servers.',
      `    loupe.add_fault(${toPython(JSON.parse(json))})`,
      '    # Give it work, then call loupe.wait_until_caught_up(group).',
      isRule(json) && '    assert loupe.call("GET", "/faults")["faults"][-1]["hitCount"] > 0',
      audit && `    report = loupe.call("POST", "/audit", ${toPython(audit)})`,
      audit && '    assert report["verdict"] == "accounted-for", report["summary"]',
      '    assert loupe.findings("serious") == []',
    ),
  JUnit: (json: string, audit?: AuditRule) =>
    joinLines(
      'import dev.loupe.kafka.*;\nimport java.util.List;\nimport org.junit.jupiter.api.*;\n',
      '@LoupeTest\nclass FaultTest {\n  @Test\n  void survivesFault(Loupe loupe) {',
      '    // Start your application with loupe.bootstrapServers().',
      `    var fault = loupe.addFault(${JSON.stringify(json)});`,
      '    // Give it work, then call loupe.waitUntilCaughtUp(group).',
      isRule(json) &&
        '    Assertions.assertTrue(loupe.call("GET", "/faults/" + fault.get("id"), "").getInt("hitCount") > 0);',
      audit && `    var report = loupe.audit(${JSON.stringify(JSON.stringify(audit))});`,
      audit &&
        '    Assertions.assertEquals("accounted-for", report.get("verdict"), report.getString("summary"));',
      '    Assertions.assertEquals(List.of(), loupe.seriousFindings());\n  }\n}',
    ),
  curl: (json: string, audit?: AuditRule) =>
    joinLines(
      '# Run this file with: loupe run --check -- sh -e FILE',
      'call() { curl -sS --fail-with-body -H "Authorization: Bearer $LOUPE_CONTROL_TOKEN" "$@"; }',
      `call "$LOUPE_CONTROL_URL/faults" ${formatShellCommand(['--json', json])}`,
      '# Run your application with $KAFKA_BOOTSTRAP_SERVERS.',
      isRule(json) && `call "$LOUPE_CONTROL_URL/faults" | grep '"hitCount":[1-9]'`,
      audit &&
        `call "$LOUPE_CONTROL_URL/audit" ${formatShellCommand(['--json', JSON.stringify(audit)])} |\n  tee /dev/stderr | grep -q '"verdict":"accounted-for"'`,
    ),
}
