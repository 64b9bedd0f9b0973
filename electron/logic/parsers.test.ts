import { expect, it } from 'vitest'
import { type FuzzedParser, fuzzParser } from '#broker/base/testing/fuzz-parser'
import { findJsonValue } from '#broker/data/paths/json-outline'
import { splitJaas } from '#broker/data/text/jaas-text'
import { parseProperties } from '#broker/data/text/java-properties'
import { matchesFilter, toFilterPattern } from '#broker/data/text/list-filter'
import { readDuration, readNumber, readSize } from '#broker/data/text/read-amount'
import { parseDurationValue } from '#broker/data/time/parse-duration'
import { parseRecordTime } from '#broker/data/time/record-time'
import { AppError } from '#contract/errors'
import { parseAclCommands } from './access/parse-acl-commands.ts'
import { parseOffsetsFile } from './changes/offsets-file.ts'
import { readReassignmentFile } from './changes/reassignment.ts'
import { readJaasOptions } from './client-config/read-jaas.ts'
import { readSettings } from './client-config/read-settings.ts'
import { splitShellWords } from './client-config/read-shell.ts'
import { parseRuleTarget } from './copies/rule-target.ts'
import { readTable } from './files/text-table.ts'
import { conditionText, toRecordFilter } from './filter/condition.ts'
import { compileFieldPredicate } from './filter/field-path.ts'
import { parseExpression } from './filter/parse-expression.ts'
import { parseTimeValue } from './filter/time-value.ts'
import { parseAcceptedFindings } from './health/accepted-findings.ts'
import { parseTemplate } from './producing/template.ts'
import { parsePartitions } from './records/partition-text.ts'
import { parseEnd, parseStart } from './records/range.ts'
import { parseViewFile } from './records/view-file.ts'
import { toPowerShell } from './shell/powershell-command.ts'
import { findSqlParameters, splitSqlStatements } from './sql/sql-text.ts'

const CONTEXT = { timeZone: 'utc', nowMs: 1_772_356_500_000, isCaseSensitive: false } as const
const JAAS = `org.apache.kafka.common.security.plain.PlainLoginModule required /* c */ username="a\\"b" password='p';`
const PROPERTIES = `# c\nbootstrap.servers=a:9092,\\\n  b:9092\nsecurity.protocol: SASL_SSL\nsasl.jaas.config=${JAAS}\n`
const COMMAND = `export A="b"\nkcat -b $HOST:9092 -X sasl.password='p' \\\n -X "ssl.ca.location=\${CA:-ca.pem}" $(id) # c\n`

function readCondition(text: string): unknown {
  const conditions = parseExpression(text) ?? []
  if (typeof conditions === 'string') return conditions
  return conditions.map((condition) => [toRecordFilter(condition, CONTEXT), conditionText(condition)])
}

const PARSERS: Readonly<Record<string, FuzzedParser>> = {
  conditions: {
    parse: readCondition,
    samples: [
      'lines[0]."unit price" >= 1 000.5 and (key:c-1 or header source != "a\\"b")',
      "status not in (paid, 'on hold') && note ~ ^A.* || not voucher exists",
      'time > 2 h ago and a.b contains c or d = 1,5',
    ],
    kept: [
      ['a = 1', '\t', 'b'],
      ['', 'a in (', ''],
    ],
  },
  'values of conditions': {
    parse: (value) =>
      compileFieldPredicate(['a'], { operator: 'greater', value, isCaseSensitive: false }).inField(
        JSON.stringify(value),
      ),
    samples: ['-10.50e3', '1.5s', 'abc'],
  },
  'field paths': { parse: parseRuleTarget, samples: ['header a-b', 'key.cards[*]."a.b".number'] },
  'list filters': {
    parse: (filter) => [matchesFilter('User:orders.dlq', filter), toFilterPattern(filter)],
    samples: ['orders*.d\\*q'],
  },
  times: {
    parse: (text) => [
      parseStart(text, CONTEXT),
      parseEnd(text, CONTEXT),
      parseTimeValue(text, CONTEXT),
      parseRecordTime(text),
    ],
    samples: [
      '2026-03-01 09:15:30.123 +01:00',
      'yesterday 9:00 UTC',
      '2 h ago',
      'offset 12',
      '[2026,3,1,9,15]',
      '1772356500.5',
    ],
  },
  durations: { parse: parseDurationValue, samples: ['1 h 30.5 min', 'P1DT1M30.5S'] },
  sizes: { parse: readSize, samples: ['1.5 MiB'] },
  'typed durations': { parse: readDuration, samples: ['1 h 30,5 min'] },
  'typed numbers': { parse: readNumber, samples: ['1,00,000.5', '1_000k'] },
  partitions: { parse: (text) => parsePartitions(text, 100), samples: ['0, 2-5 7 - 9'] },
  'pasted properties and commands': {
    parse: readSettings,
    samples: [
      PROPERTIES,
      COMMAND,
      `KafkaClient {\n ${JAAS}\n};`,
      '[kafka]\n%prod.kafka.bootstrap.servers=${HOSTS:a:9092}\n#---\nspring.profiles=b\nKAFKA_SASL_PASSWORD="p" # c\n',
      'Endpoint=sb://a.servicebus.windows.net/;SharedAccessKeyName=b;SharedAccessKey=c=',
      'SASL_SSL://a.example.com:9093, [::1]:9092',
      'listeners=A://:9092\nadvertised.listeners=A://a:9092\nlistener.security.protocol.map=A:SSL\n',
      'bootstrap.servers=a:1\nschema.registry.url=https://u:p@r/\nssl.ca.pem=-----BEGIN CERTIFICATE----- QUJD -----END CERTIFICATE-----\n',
    ],
    kept: [
      ['', 'sasl.', '!'],
      ['', 'a№.brokers=a:1\n', ''],
      ['', 'a№=b\n', '', '%p№.a=b\n', ''],
      ['KafkaClient {', 'LoginModule ', ''],
      ['', 'new ', ''],
      ['kcat -b ', '$(', ''],
      ['', '"a":b[', ''],
      ['', 'a.1.', 'b=c\nb.brokers=a:1'],
    ],
  },
  'pasted code': {
    parse: readSettings,
    samples: [
      `props.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "a:9092" + port()); // c\n.option("kafka.sasl.mechanism", env['M'])`,
      `KafkaConsumer(bootstrap_servers=['a:9092', "b:9092"], sasl_plain_password=f"{p}")`,
      'new ProducerConfig { BootstrapServers = @"a:9092", SaslMechanism = SaslMechanism.Plain }',
    ],
  },
  'pasted YAML and JSON': {
    parse: readSettings,
    length: 6_000,
    samples: [
      '```yaml\nspring:\n  kafka: &k\n    bootstrap-servers: [a:9092]\n    password: {{ p }}\n---\nb: !vault c\n```',
      'services:\n  k:\n    ports:\n      - 9092:9092\n    environment:\n      - KAFKA_ADVERTISED_LISTENERS=A://${H}:9092\n',
      '{"clusters": [{"name": "a", "bootstrap.servers": "a:9092"}, {"brokers": ["b:9092"]}]}',
    ],
    kept: [['---\n', '{  ', 'a', '}  ', ': b']],
  },
  'Java properties': { parse: parseProperties, samples: [PROPERTIES, 'a\\ b\\u00e9 c'] },
  JAAS: {
    parse: (text) => [readJaasOptions(text), splitJaas(text)],
    samples: [JAAS],
    kept: [
      ['a=', '"b\\', ''],
      ['', ' /* c', ''],
    ],
  },
  'shell commands': {
    parse: splitShellWords,
    refusal: SyntaxError,
    samples: [COMMAND],
    kept: [['', '"a"', '']],
  },
  'commands for PowerShell': { parse: toPowerShell, samples: [COMMAND] },
  'ACL commands': {
    parse: parseAclCommands,
    refusal: SyntaxError,
    samples: [
      `# c\nkafka-acls.sh --add --allow-principal 'User:a' \\\n --operation=Read --topic "t" --allow-host h\n`,
    ],
  },
  templates: {
    parse: parseTemplate,
    samples: ['{"a\\"": "{{pick a "b c"}}", "n": {{number 1 100}}, "s": {{seq 1}}{{letters 8}}}'],
    kept: [['["', '{{key}}', '"]']],
  },
  SQL: {
    parse: (text) => [splitSqlStatements(text), findSqlParameters(text)],
    samples: [`SELECT "a""b", e'\\'', $x$;$x$, :p::INT /* c */ FROM t; -- d\nSELECT 'it''s'`],
  },
  tables: {
    parse: (text) => [...readTable(text).rows()],
    refusal: AppError,
    samples: ['sep=;\r\nTitle\r\na;b\r\n"x ""y""\n"; 1,5\r\n', '```csv\nprice\n1.000,5\n2,5\n```'],
  },
  'offsets files': {
    parse: parseOffsetsFile,
    samples: [
      'Title\nTOPIC  PARTITION  CURRENT-OFFSET\norders 0 1,000\norders 1 -\n',
      'orders:0:12\norders:1:5\n',
      '[{"topic": "orders", "partition": 0, "offset": 1234567890123456789}]',
    ],
    kept: [['TOPIC PARTITION OFFSET', ' a', '\n', 'b 0 1\n', '']],
  },
  'reassignment files': {
    parse: readReassignmentFile,
    refusal: AppError,
    samples: [
      'Proposed partition reassignment configuration\n{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1,2]}]}',
    ],
  },
  'files that Loupe exports': {
    parse: (text) => (text.includes('loupeView') ? parseViewFile(text) : parseAcceptedFindings(text)),
    refusal: AppError,
    samples: ['{"loupeAcceptedFindings": 1, "accepted": []}'],
  },
  'outlines of JSON': {
    parse: (text) => findJsonValue(text, ['a', '1', 'b']),
    samples: ['{"a": [1.5, {"b": "x\\"y"}], "c": null}'],
  },
}

it.each(Object.entries(PARSERS))('no text crashes or freezes the parser of %s', (_, parser) => {
  expect(fuzzParser(parser)).toEqual([])
})

it('refuses pasted YAML that is too deep for the stack', () => {
  expect(readSettings(`a:\n ${' -'.repeat(20_000)} b\nc: d`)).toEqual({
    problem: expect.stringContaining('too deeply'),
  })
})
