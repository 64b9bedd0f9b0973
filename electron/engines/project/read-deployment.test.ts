import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { listSeeds, pickSeed } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { type DeploymentSource, readDeployment } from './read-deployment.ts'

const root = createTemporaryFolder()

/** Writes the files, and reads the first. */
function read(files: Record<string, string | Buffer>, source: Partial<DeploymentSource> = {}) {
  const folder = fs.mkdtempSync(path.join(root, 'project '))
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    fs.writeFileSync(path.join(folder, name), text)
  }
  const paths = (source.paths ?? Object.keys(files).slice(0, 1)).map((name) => path.join(folder, name))
  return readDeployment({ kind: 'compose', ...source, paths }, {})
}
const compose = (services: object, others: Record<string, string> = {}, source = {}) =>
  read({ 'compose.yaml': stringify({ services }), ...others }, source)
const broker = (environment: object = {}, fields: object = {}) => ({
  image: 'apache/kafka:3.9.0',
  ports: ['9092:9092'],
  environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://localhost:9092', ...environment },
  ...fields,
})
const topicsOf = ({ evaluate }: Awaited<ReturnType<typeof read>>) => [...evaluate().setup.topics.values()]
const addressesOf = ({ listeners }: Awaited<ReturnType<typeof read>>) =>
  listeners[0]?.brokers?.map(({ advertisedHost, port }) => `${advertisedHost}:${port}`)

it('gets the same cluster from each image, syntax and encoding', async () => {
  const model = fc.record({
    ports: fc.uniqueArray(fc.integer({ min: 1_024, max: 65_535 }), { minLength: 1, maxLength: 4 }),
    partitionCount: fc.integer({ min: 1, max: 50 }),
    image: fc.constantFrom(
      'confluentinc/cp-kafka:7.6.1',
      'docker.io/bitnami/kafka:3.6',
      'apache/kafka:3.6.2',
    ),
    variables: fc.constantFrom('map', 'list', 'file', 'default', 'dotenv'),
    portStyle: fc.constantFrom('short', 'address', 'long'),
    encoding: fc.constantFrom('utf8', 'utf16le' as const),
    lineEnd: fc.constantFrom('\n', '\r\n'),
  })
  await fc.assert(
    fc.asyncProperty(
      model,
      async ({ ports, partitionCount, image, variables, portStyle, encoding, lineEnd }) => {
        const files: Record<string, string> = {
          'compose.yaml': '',
          '.env': `export COUNT="${partitionCount}" # all\n`,
        }
        const count = { default: `\${UNSET:-\${ALSO-${partitionCount}}}`, dotenv: '$COUNT' }[
          String(variables)
        ]
        const services = ports.map((port, index) => {
          const entries = Object.entries({
            ZOOKEEPER_CONNECT: 'zookeeper:2181',
            LISTENERS: 'IN://:29092, OUT://0.0.0.0:9092',
            ADVERTISED_LISTENERS: `IN://kafka${index}:29092,OUT://localhost:${port}`,
            LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:PLAINTEXT',
            NUM_PARTITIONS: count ?? partitionCount,
          }).map(([name, value]) => [`KAFKA_${image.includes('bitnami') ? 'CFG_' : ''}${name}`, value])
          const lines = entries.map((entry) => entry.join('='))
          files[`${index}.env`] = lines.join('\n')
          const published = {
            short: `${port}:9092`,
            address: `127.0.0.1:${port}:9092/tcp`,
            long: { target: 9092, published: port },
          }
          const environment = variables === 'list' ? lines : Object.fromEntries(entries)
          return [
            `kafka${index}`,
            {
              image,
              ports: [published[portStyle]],
              ...(variables === 'file' ? { env_file: `${index}.env` } : { environment }),
            },
          ]
        })
        files['compose.yaml'] = stringify({ services: Object.fromEntries(services) })
        const encode = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', lineEnd)}`, encoding)
        const deployment = await read(
          Object.fromEntries(Object.entries(files).map(([name, text]) => [name, encode(text)])),
        )
        expect(addressesOf(deployment)).toEqual(ports.map((port) => `localhost:${port}`))
        expect(deployment).toMatchObject({ brokers: ports.length, release: '3.6', security: undefined })
        expect(deployment.configs).toEqual({ 'num.partitions': String(partitionCount) })
      },
    ),
    { seed: pickSeed(), numRuns: listSeeds(40).length },
  )
})

it('merges anchors, extends, include and the override of a folder', async () => {
  const deployment = await read(
    {
      'compose.yaml': 'include: [infra/kafka.yml]\nservices: { app: { image: shop } }',
      'compose.override.yaml': 'services:\n  kafka:\n    ports: !override ["7000:9092"]',
      'infra/kafka.yml': `x-env: &env { KAFKA_NUM_PARTITIONS: 2, KAFKA_LOG_RETENTION_HOURS: 5 }
services:
  kafka:
    extends: { file: base.yml, service: base }
    environment: { <<: *env, KAFKA_NUM_PARTITIONS: 3 }`,
      'infra/base.yml': stringify({ services: { base: broker() } }),
    },
    { paths: ['.'] },
  )
  expect(addressesOf(deployment)).toEqual(['localhost:7000'])
  expect(deployment.configs).toEqual({ 'num.partitions': '3', 'log.retention.hours': '5' })
})

it('advertises a name that may lead elsewhere only on request, and binds to loopback', async () => {
  const services = {
    kafka: broker({ KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka.invalid:9092', KAFKA_LOG_DIRS: '/x' }),
  }
  const deployment = await compose(services)
  expect(addressesOf(deployment)).toEqual(['localhost:9092'])
  expect(deployment.listeners.map(({ bindHost }) => bindHost)).toEqual([undefined])
  expect(deployment.configs).toEqual({})
  expect(deployment.describe().leftOut.join()).toMatch(/advertised name kafka.invalid.*log.dirs/)
  expect(addressesOf(await compose(services, {}, { bindHost: '127.0.0.1' }))).toEqual(['kafka.invalid:9092'])
})

describe('users', () => {
  const sasl = {
    KAFKA_ADVERTISED_LISTENERS: 'SASL_PLAINTEXT://localhost:9092',
    KAFKA_SASL_ENABLED_MECHANISMS: 'PLAIN',
  }
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule required'
  const withFile = { ...sasl, KAFKA_OPTS: '-Djava.security.auth.login.config=/etc/kafka/jaas.conf' }
  it.each([
    [
      'a variable',
      broker({
        ...sasl,
        KAFKA_LISTENER_NAME_SASL_PLAINTEXT_PLAIN_SASL_JAAS_CONFIG: `${module} user_shop="p;w}";`,
      }),
    ],
    ['a mounted file', broker(withFile, { volumes: ['./secrets:/etc/kafka:ro'] })],
    [
      'a file that the command writes',
      broker(withFile, {
        command: [
          'sh',
          '-c',
          `echo -e 'KafkaServer {\\n${module}\\n user_shop="p;w}";\\n};' > /etc/kafka/jaas.conf; start-kafka.sh`,
        ],
      }),
    ],
  ])('come from %s, and the report has no password', async (_, kafka) => {
    const jaas = `Client { ${module} user_other="x"; };\nKafkaServer {\n ${module}\n // user_old="x"\n user_shop="p;w}";\n};`
    const deployment = await compose({ kafka }, { 'secrets/jaas.conf': jaas })
    expect(deployment.listeners[0]?.logins).toEqual({ mechanisms: ['PLAIN'], plainUsers: { shop: 'p;w}' } })
    expect(JSON.stringify(deployment.describe())).not.toContain('p;w')
  })

  it("come from Bitnami's variables, with the text of a numeric password", async () => {
    const { scramUsers } = await read({
      'compose.yaml': `services:
  kafka:
    image: bitnami/kafka
    environment: { KAFKA_CFG_LISTENERS: 'SASL_PLAINTEXT://:9092', KAFKA_CLIENT_USERS: bond, KAFKA_CLIENT_PASSWORDS: '007' }`,
    })
    expect(scramUsers).toContainEqual({ name: 'bond', mechanism: 'SCRAM-SHA-512', password: '007' })
  })
})

it('finds topics in variables, commands and mounted scripts, and names what it skips', async () => {
  const deployment = await compose(
    {
      kafka: broker({ KAFKA_CREATE_TOPICS: 'a:2:3:compact' }, { image: 'wurstmeister/kafka' }),
      init: {
        image: 'confluentinc/cp-kafka',
        volumes: ['.:/setup'],
        working_dir: '/setup',
        command: 'bash ./init.sh',
      },
      app: { image: 'alpine', volumes: ['.:/app'], command: '/app/server' },
    },
    {
      server: '\0'.repeat(3_000_000),
      'init.sh': `#!/bin/bash
TOPICS=("b:4" "c:5")
create() { kafka-topics.sh --create --topic "$1" --partitions=$2 --config retention.ms=9; }
for item in "\${TOPICS[@]}"; do create "\${item%%:*}" "\${item##*:}"; done
kafka-topics --create --topic "d-$(date +%s)"
echo x | kafka-console-producer --topic b`,
    },
  )
  expect(
    topicsOf(deployment).map((topic) => [
      topic.name,
      topic.partitionCount,
      topic.replicationFactor,
      ...topic.configs,
    ]),
  ).toEqual([
    ['a', 2, 1, ['cleanup.policy', 'compact']],
    ['b', 4, -1, ['retention.ms', '9']],
    ['c', 5, -1, ['retention.ms', '9']],
  ])
  expect(deployment.describe().leftOut.join()).toMatch(
    /program date: the topic d-… \(not created\).*skips kafka-console-producer/,
  )
})

it('follows ranges and added partitions, and invents no value for what a script reads', async () => {
  const script = `for t in {1..2} $(seq 4 5); do kafka-topics --create --topic n$t --partitions 2; done
kafka-topics --alter --topic n1 --partitions 6
kafka-topics --alter --topic n2 --partitions 1
kafka-topics --delete --topic n4
while read -r t p; do kafka-topics --create --topic r$t; done < /topics.txt
kafka-topics --create --topic sized --partitions \${p:-1}`
  const deployment = await compose({
    kafka: broker(),
    init: { image: 'confluentinc/cp-kafka', command: ['bash', '-c', script.replaceAll('$', () => '$$')] },
  })
  expect(topicsOf(deployment).map(({ name, partitionCount }) => `${name}:${partitionCount}`)).toEqual([
    'n1:6',
    'n2:2',
    'n5:2',
  ])
  expect(deployment.describe().leftOut.join()).toMatch(
    /"n2" fails.*topics.txt: the topic r… \(not created\), the topic sized \(not created\)/,
  )
})

it('reads Redpanda with its built-in services, and tells containers their addresses', async () => {
  const deployment = await compose({
    redpanda: {
      image: 'docker.redpanda.com/redpandadata/redpanda:v24.2.1',
      ports: ['19092:19092', '18081:18081'],
      command: [
        'redpanda',
        'start',
        '--kafka-addr internal://0.0.0.0:9092,external://0.0.0.0:19092',
        '--advertise-kafka-addr internal://redpanda:9092,external://localhost:19092',
        '--schema-registry-addr internal://0.0.0.0:8081,external://0.0.0.0:18081',
        '--set',
        'redpanda.auto_create_topics_enabled=false',
      ],
    },
    init: {
      image: 'redpandadata/redpanda',
      command: 'topic create orders bills -p 3 --brokers redpanda:9092',
    },
    console: { image: 'redpandadata/console' },
    shop: { image: 'acme/shop-kafka', environment: { BROKERS: 'redpanda:9092' } },
  })
  expect(addressesOf(deployment)).toEqual(['localhost:19092'])
  expect(deployment).toMatchObject({
    configs: { 'auto.create.topics.enable': 'false' },
    servicePorts: { schemaRegistry: 18_081 },
  })
  expect(topicsOf(deployment)).toMatchObject([{ name: 'orders', partitionCount: 3 }, { name: 'bills' }])
  expect(deployment.listeners[1]?.port).not.toBe(19_092)
  expect(deployment.docker.services.map(({ name }) => name)).toEqual(['console', 'shop'])
  expect(['redpanda:9092', 'redpanda:8081'].map((address) => deployment.docker.targets.get(address))).toEqual(
    [0, 'schemaRegistry'],
  )
})

it('takes one cluster of a file that has two', async () => {
  const services = { a: broker(), b: broker({}, { ports: ['9093:9092'] }) }
  const deployment = await compose(services)
  expect(addressesOf(deployment)).toEqual(['localhost:9092'])
  expect(deployment.describe().leftOut.join()).toContain('b: it belongs to another cluster')
  expect(addressesOf(await compose(services, {}, { service: 'b' }))).toEqual(['localhost:9093'])
  await expect(compose(services, {}, { service: 'c' })).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('a, b'),
  })
})

it('reads the server.properties of each node', async () => {
  const node = (id: number) =>
    `node.id=${id}\nlisteners=PLAINTEXT://:909${id},CONTROLLER://:1\nnum.partitions = 6 `
  const files = { a: node(1), b: node(2), c: 'node.id=9\nprocess.roles=controller' }
  const deployment = await read(files, { kind: 'server-properties', paths: Object.keys(files) })
  expect(addressesOf(deployment)).toEqual(['localhost:9091', 'localhost:9092'])
  expect(deployment.configs).toEqual({ 'num.partitions': '6' })
})

it.each([
  ['services:\n  a: [', /not valid YAML.*line 2/],
  ['services:\n  a:\n    image:\u00a0b\n    ports: []', /no-break spaces/],
  ['', /no "services"/],
  ['services: { db: { image: postgres } }', /no Kafka broker.*db \(postgres\)/],
  ['services: { a: { extends: a } }', /circle/],
  ['include: [compose.yaml]', /circle/],
  ['include: [other.yaml]', /other.yaml .*not exist/],
  [
    stringify({ services: { kafka: broker({ KAFKA_ADVERTISED_LISTENERS: 'localhost:9092' }) } }),
    /NAME:\/\/HOST:PORT/,
  ],
  [
    stringify({ services: { kafka: broker({ KAFKA_ADVERTISED_LISTENERS: 'SASL_SSL://localhost:9092' }) } }),
    /GSSAPI/,
  ],
])('names the cause for %j', async (text, cause) => {
  await expect(read({ 'compose.yaml': text })).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(cause),
  })
})

it('names the files that it has read in a folder, and the services of the brokers', async () => {
  const project = createTemporaryFolder()
  const paths = ['compose.yaml', 'compose.override.yaml'].map((name) => path.join(project, name))
  for (const [index, file] of paths.entries())
    fs.writeFileSync(
      file,
      `services: { ${index === 0 ? 'events' : 'db'}: { image: ${index === 0 ? 'apache/kafka' : 'postgres'} } }`,
    )
  const source = { kind: 'compose', paths: [path.relative('.', project)], hasFreePorts: true } as const
  expect(await readDeployment(source, {})).toMatchObject({ paths, brokerNames: ['events'] })
})

it('distinguishes a folder without a Compose file from a file without a broker', async () => {
  const project = createTemporaryFolder()
  const readProject = () => readDeployment({ kind: 'compose', paths: [project] }, {})
  await expect(readProject()).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringMatching(
      `${RegExp.escape(project)} .*compose.yaml, compose.yml, docker-compose.yml, docker-compose.yaml`,
    ),
  })
  fs.writeFileSync(path.join(project, 'compose.yml'), 'services: { db: { image: postgres } }')
  await expect(readProject()).rejects.toMatchObject({ code: 'invalid-input', detail: { hasNoBroker: true } })
})
