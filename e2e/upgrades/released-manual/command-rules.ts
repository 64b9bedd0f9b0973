/** Says how each line in the shell examples of the released manual is checked, and what the manual assumes to exist. */

/** The first matching reason applies. A line that calls `loupe` is still parsed. */
export const REASONS_NOT_TO_RUN: readonly (readonly [RegExp, string])[] = [
  [/^(?:git|cd|npm (?:start|test|pack|install)|pip|for jar|npx)\b|^loupe$/, 'it installs or opens Loupe'],
  [/^(?:kcat|kafka-\w+\.sh)|protoc/, 'it needs another tool'],
  [
    /--(?:kube-context|token-command|otlp)|keyTab|--cacert|MirrorSourceConnector|^loupe mirror/,
    'it needs other servers',
  ],
  [
    /^loupe (?:cluster &|local-clusters start|local-copy(?!.*--to-file))|--connection staging/,
    'it opens fixed ports',
  ],
  [/^loupe clients survive/, "it needs the user's application"],
  [/--view /, 'the view is saved in the window'],
  [/^loupe access .*--request/, 'it needs a saved login with few rights'],
  [/^loupe ksql$/, 'it needs a terminal'],
]

/** No other program is started, so that a new example cannot reach another machine. */
export const LOCAL_LINE = /^(?:\w+=\S+ )?(?:loupe|npm run cluster|echo|printf|seq|cat|curl|node depot\.mjs) /

/** The examples of these pages assume a cluster without the demo, or one with logins. The others run on the demo. */
export const PAGES_BY_CLUSTER = {
  plain: [
    'guides/command-line',
    'guides/connections',
    'guides/connectors',
    'guides/rest-proxy',
    'guides/schemas',
    'reference/kafka-connect',
    'reference/metrics',
    'reference/schema-registry',
    'reference/streaming-sql',
    'reference/control-port',
  ],
  secured: ['guides/acls', 'guides/audit', 'guides/config-as-code', 'guides/roles'],
}

/** These lines end with another exit code than 0, because of what they find. */
export const EXIT_CODES: readonly (readonly [RegExp, readonly number[]])[] = [
  [/^loupe schemas check trips-value/, [1]],
  [/^loupe plan kafka\/ --exit-code/, [4]],
  [/^loupe balancer check-stop/, [1]],
  // The demo writes dead letters, and its groups fall behind, at random.
  [/^loupe health/, [0, 1]],
]

/** These lines run until Ctrl-C, and work if they print this. The command is repeated until then. */
export const READY_TEXTS: readonly (readonly [line: RegExp, text: RegExp, command?: string])[] = [
  [/^(?:\w+=\S+ )?(?:loupe|npm run) cluster/, /^\{"bootstrap"/m],
  [/^loupe rest-proxy/, /http:\/\/127\.0\.0\.1:\d+/],
  [/--last 10 --follow/, /c-1/],
  [/--topic-pattern .* --follow/, /^billing\.eu/m, 'echo 1 | loupe produce billing.eu --yes'],
  [/^loupe ksql .*EMIT CHANGES/, /^\{/m],
  [/^curl -N/, /columnNames/],
]

/** What the manual assumes to be true when a line runs. */
export const PREPARATIONS: readonly (readonly [RegExp, string])[] = [
  [
    /^loupe audit --from orders/,
    `loupe topics create orders invoices --partitions 3 --yes
    for topic in orders invoices; do echo '{"orderId":1}' | loupe produce $topic --yes; done
    loupe groups reset billing --topic orders --to latest --yes`,
  ],
  [/^loupe clients acls billing/, 'loupe clients assign demo-payments --to billing'],
  [/--from group:billing/, 'loupe groups reset billing --topic orders --to earliest --yes'],
  [/--mask-all .* --to-file/, 'rm stuck.loupe'],
  [/^curl localhost:8080.faults/, 'curl -X POST localhost:8080/brokers/2/start'],
  [
    /^loupe ksql "SELECT . FROM spending/,
    `loupe ksql --yes "CREATE STREAM spending (customer STRING KEY) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');"`,
  ],
  [
    /query-stream/,
    `loupe ksql --yes "CREATE STREAM orders (total INT) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');"`,
  ],
  [/^loupe schemas check proto/, 'loupe schemas register shop-value proto/shop.proto --yes'],
  [/--topic-pattern/, 'loupe topics create billing.eu --yes'],
]

const COMPOSE_FILE = 'services:\n  kafka:\n    image: apache/kafka:4.0.0\n    ports: ["9092:9092"]\n'

/** The user's files that the examples name. */
export const FILES: Readonly<Record<string, string>> = {
  'shop.proto': 'syntax = "proto3"; package shop; message Order { int64 id = 1; }',
  'proto/shop.proto': 'syntax = "proto3"; package shop; message Order { int64 id = 1; }',
  'customers.csv': 'id,zip\nc-1,01067\n',
  'shop-db.json':
    '{"name":"shop-db","connector.class":"DatagenConnector","kafka.topic":"shop-db","quickstart":"users"}',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of streaming SQL
  'pipeline.sql':
    "CREATE STREAM piped (customer STRING KEY) WITH (KAFKA_TOPIC = '${topic}', VALUE_FORMAT = 'JSON');",
  'docker-compose.yml': COMPOSE_FILE,
  'docker/kafka.yml': COMPOSE_FILE,
  'config/server.properties':
    'process.roles=broker,controller\nnode.id=1\nlisteners=PLAINTEXT://127.0.0.1:9092\n',
}

/** The parts of `customers.xlsx`. */
export const WORKBOOK = {
  'xl/workbook.xml': '<workbook><sheets><sheet name="Customers" sheetId="1" r:id="a"/></sheets></workbook>',
  'xl/_rels/workbook.xml.rels':
    '<Relationships><Relationship Id="a" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/></Relationships>',
  'xl/worksheets/sheet1.xml': `<worksheet><sheetData>
    <row r="1"><c r="A1" t="str"><v>id</v></c><c r="B1" t="str"><v>zip</v></c></row>
    <row r="2"><c r="A2"><v>1</v></c><c r="B2"><v>10115</v></c></row></sheetData></worksheet>`,
}
