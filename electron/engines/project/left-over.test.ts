import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { listSeeds, pickSeed } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { readDeployment } from './read-deployment.ts'

const folder = createTemporaryFolder()
const CREATE = 'kafka-topics --bootstrap-server kafka:29092 --create --topic'
const SERVICES = {
  kafka: {
    image: 'confluentinc/cp-kafka:7.6.1',
    container_name: 'broker',
    ports: ['9092:9092'],
    environment: {
      KAFKA_LISTENERS: 'IN://:29092,OUT://:9092,CONTROLLER://:9093',
      KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:29092,OUT://localhost:9092',
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:PLAINTEXT',
      KAFKA_HEAP_OPTS: '-Xmx1g',
      CLUSTER_ID: 'c2hvcC1sb2NhbC1kZXYtMQ',
    },
  },
  registry: { image: 'confluentinc/cp-schema-registry', ports: ['8081:8081'] },
  init: { image: 'confluentinc/cp-kafka', command: `${CREATE} orders` },
}

async function read(changes: Record<string, unknown>, top: object = {}) {
  const file = path.join(folder, 'kafka.yaml')
  fs.writeFileSync(
    file,
    [{ services: SERVICES }, { services: changes, ...top }].map((each) => stringify(each)).join('---\n'),
  )
  const deployment = await readDeployment({ kind: 'compose', paths: [file], hasFreePorts: false }, {})
  return {
    ...deployment,
    ...deployment.describe(),
    topics: [...deployment.evaluate().setup.topics.values()],
    dockerNames: deployment.docker.services.map(({ name }) => name),
  }
}
const withVariables = (environment: object, fields: object = {}) => ({ kafka: { environment, ...fields } })

it('keeps the report of an ordinary file short', async () => {
  expect(await read({})).toMatchObject({
    clusterId: 'c2hvcC1sb2NhbC1kZXYtMQ',
    leftOut: [
      'The listener IN (kafka:29092): its port is not published.',
      'Without effect outside Docker: container_name, KAFKA_HEAP_OPTS.',
    ],
  })
})

it.each([
  ['confluentinc/cp-schema-registry:5.5.3', true],
  ['mirror:5000/confluentinc/cp-schema-registry:7.9.1.arm64', true],
  ['confluentinc/cp-schema-registry:8.0.0', false],
  ['confluentinc/cp-schema-registry:latest', false],
  ['bitnami/schema-registry:7.6', false],
])('answers a registration with only the id for %s: %s', async (image, registersWithIdOnly) => {
  expect(await read({ registry: { image } })).toMatchObject({ registersWithIdOnly })
})

it('does not report a named data volume, but reports a named volume for another folder', async () => {
  const reportOf = async (target: string) =>
    (await read({ kafka: { volumes: [`data:${target}`] } }, { volumes: { data: null } })).leftOut
  expect(await reportOf('/var/lib/kafka/data')).toEqual((await read({})).leftOut)
  expect(await reportOf('/opt/plugins')).toContain('kafka: Loupe does not use the mount /opt/plugins.')
})

const AVRO = 'io.confluent.connect.avro.AvroConverter'
const WORKER = 'confluentinc/cp-kafka-connect'
const helperOf = (image: string, text: string) => ({ image, entrypoint: ['bash', '-c', text] })
const node = (environment: object, port?: number) => ({
  image: 'confluentinc/cp-kafka:5.5.0',
  ports: port ? [`${port}:9092`] : [],
  environment: { KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://localhost:9092', ...environment },
})
const zookeeperAt = (address: string) => ({ KAFKA_ZOOKEEPER_CONNECT: address })

it('takes the settings of the one worker that it replaces, as its image reads them', async () => {
  const propertiesOf = async (services: Record<string, unknown>) => (await read(services)).connect?.properties
  const worker = { image: WORKER, environment: { CONNECT_VALUE_CONVERTER: AVRO } }
  const avro = { 'value.converter': AVRO }
  expect(await propertiesOf({ worker, second: { image: WORKER } })).toEqual(avro)
  expect(await propertiesOf({ helper: helperOf(WORKER, 'curl -d @a.json worker:8083'), worker })).toEqual(
    avro,
  )
  const exporting = helperOf(WORKER, `export CONNECT_VALUE_CONVERTER=${AVRO}; /etc/confluent/docker/run`)
  expect(await propertiesOf({ exporting })).toEqual(avro)
  const environment = {
    VALUE_CONVERTER: AVRO,
    VALUE_CONVERTER_SCHEMAS_ENABLE: 'false',
    CONNECT_KEY_CONVERTER: AVRO,
  }
  const debezium = await read({ worker: { image: 'debezium/connect', environment } })
  expect(debezium.connect?.properties).toEqual(avro)
  expect(debezium.leftOut.join()).toContain('VALUE_CONVERTER_SCHEMAS_ENABLE, CONNECT_KEY_CONVERTER')
})

it('takes the converters of the worker inside ksqlDB, unless the file has a worker of its own', async () => {
  const environment = {
    KSQL_CONNECT_VALUE_CONVERTER: AVRO,
    KSQL_CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL: 'http://registry:8081',
  }
  const ksql = { image: 'confluentinc/ksqldb-server:0.29.0', environment }
  expect((await read({ ksql })).connect).toEqual({ properties: { 'value.converter': AVRO } })
  const { connect, leftOut } = await read({ ksql, worker: { image: WORKER } })
  expect(connect).toEqual({ properties: {} })
  expect(leftOut.join()).toMatch(/ksql: .*KSQL_CONNECT_VALUE_CONVERTER\b/)
})

it('serves no http on a port that has https in Docker', async () => {
  const environment = { SCHEMA_REGISTRY_LISTENERS: 'https://0.0.0.0:8081,http://0.0.0.0:8085' }
  const { servicePorts, leftOut } = await read({ registry: { environment } })
  expect(servicePorts.schemaRegistry).toBe(0)
  expect(leftOut.join()).toContain('No connection on port 8081')
})

it.each([
  ['outside:2181', 'outside:2182', 1],
  ['zookeeper:2181', 'alias:2181', 2],
  ['zookeeper:2181/a', 'zookeeper:2181/b', 1],
])('counts the brokers with the ZooKeepers %s and %s as %i', async (first, second, count) => {
  const zookeeper = { image: 'zookeeper', container_name: 'alias' }
  const services = { zookeeper, ...withVariables(zookeeperAt(first)), b: node(zookeeperAt(second), 9094) }
  expect((await read(services)).brokers).toBe(count)
})

it('leaves to another cluster what belongs to it', async () => {
  const { servicePorts, topics, leftOut } = await read({
    ...withVariables(zookeeperAt('own:2181')),
    other: { image: 'zookeeper' },
    b: node(zookeeperAt('other:2181'), 9094),
    registry: { environment: { SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL: 'other:2181' } },
    both: helperOf(
      'confluentinc/cp-kafka:5.5.0',
      `${CREATE} a; kafka-topics --zookeeper other:2181 --create --topic b`,
    ),
  })
  expect(servicePorts).toEqual({})
  expect(topics.map(({ name }) => name)).toEqual(['orders', 'a'])
  expect(leftOut).toContain('both: Its commands for another cluster.')
})

it("names a controller's own configs, and keeps what Docker still needs", async () => {
  const votersOf = (host: string) => ({ KAFKA_CONTROLLER_QUORUM_VOTERS: `9@${host}:9093` })
  const { leftOut, dockerNames } = await read({
    ...withVariables(votersOf('own')),
    own: node({ ...votersOf('own'), KAFKA_PROCESS_ROLES: 'controller', KAFKA_NUM_PARTITIONS: 6 }),
    other: node({ ...votersOf('other'), KAFKA_PROCESS_ROLES: 'controller' }),
    b: node(votersOf('other'), 9094),
    app: { image: 'acme/kafka-mapper' },
  })
  expect(leftOut).toContain('own: Its own num.partitions. Loupe takes only the configs of brokers.')
  expect(dockerNames).toEqual(['other', 'b', 'app'])
})

it('names a key that occurs twice', async () => {
  const file = path.join(folder, 'twice.yaml')
  fs.writeFileSync(file, 'services:\n  kafka: {image: apache/kafka, ports: ["1:1"], ports: ["9092:9092"]}\n')
  const deployment = await readDeployment({ kind: 'compose', paths: [file] }, {})
  expect(deployment.describe().leftOut[0]).toContain('ports in twice.yaml: this key occurs twice')
})

it('names any key, variable, port, mount, option or command that is added', async () => {
  const additions = (word: string): object[] => [
    { [word]: 1 },
    ...['deploy', 'healthcheck'].map((key) => ({ [key]: { [word]: 1 } })),
    { ports: [{ target: 1, [word]: 1 }] },
    { ports: [`${10_000 + word.length}:1`] },
    ...['', 'KAFKA_', 'KAFKA_SSL_', 'KAFKA_TLS_', 'KAFKA_LISTENER_NAME_OUT_', 'SCHEMA_REGISTRY_'].map(
      (prefix) => ({ environment: { [prefix + word.toUpperCase()]: 1 } }),
    ),
    { volumes: [`./a:/${word}`] },
    { configs: [word] },
    { healthcheck: { test: `${word} --list` } },
    ...[`true && ${word}`, `x=$$(${word})`, `false || echo 1 >/etc/${word}`, `${CREATE} a --${word} 1`].map(
      (script) => ({ post_start: [{ command: ['sh', '-c', script] }] }),
    ),
  ]
  for (const word of await fc.sample(fc.stringMatching(/^q[a-z]{4,12}$/), {
    seed: pickSeed(),
    numRuns: listSeeds(1).length,
  })) {
    const pattern = new RegExp(`${word}|${10_000 + word.length}`, 'i')
    expect((await read({}, { [word]: 1 })).leftOut.join()).toMatch(pattern)
    for (const name of Object.keys(SERVICES))
      for (const addition of additions(word)) {
        const lines = (await read({ [name]: addition })).leftOut.filter(
          (line) => !line.startsWith('Without effect'),
        )
        expect(lines.join('\n'), JSON.stringify({ [name]: addition })).toMatch(pattern)
      }
  }
})

it.each([
  [{ kafka: { ports: ['9093:9093'] } }, 'port 9093: it belongs to the controller'],
  [{ kafka: { ports: ['9094:9092'] } }, "port 9094: Loupe opens only one port for the container's port 9092"],
  [{ kafka: { ports: ['9092:9092/udp'] } }, 'port 9092: Loupe opens only TCP ports'],
  [{ zookeeper: { image: 'zookeeper', ports: ['2181:2181'] } }, 'zookeeper (port 2181): not needed'],
  [{ init: { deploy: { replicas: 0 } } }, 'init: It has 0 replicas'],
  [{ init: { command: `${CREATE} a && ${CREATE} b` } }, 'Compose does not pass that part on'],
  [
    { init: { command: 'kafka-topics --bootstrap-server localhost:9092 --create --topic a' } },
    'no broker for this container',
  ],
  [{ registry: { environment: { SCHEMA_REGISTRY_LISTENERS: 'https://0.0.0.0:8081' } } }, 'over http'],
  [
    {
      ...withVariables({
        KAFKA_ADVERTISED_LISTENERS: 'OUT://localhost:7000',
        KAFKA_LISTENERS: 'OUT://:7000',
      }),
      proxy: { image: 'shopify/toxiproxy', ports: ['7000:7000'] },
    },
    'its port belongs to the service proxy',
  ],
])('gives the true cause for %j', async (changes, sentence) => {
  expect((await read(changes)).leftOut.join('\n')).toContain(sentence)
})

it('applies what makes a listener stricter, or keeps that listener closed', async () => {
  const withTls = (environment: object) =>
    read(
      withVariables(
        { KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:SSL,OUT:SSL', ...environment },
        { ports: ['29092:29092'] },
      ),
    )
  const { listeners } = await withTls({
    KAFKA_LISTENER_NAME_IN_SSL_CLIENT_AUTH: 'required',
    KAFKA_LISTENER_NAME_IN_SSL_ENABLED_PROTOCOLS: 'TLSv1.3',
  })
  expect(listeners.map(({ name, tls }) => [name, tls?.clientAuth, tls?.versions?.join()])).toEqual([
    ['OUT', 'none', 'TLSv1.2,TLSv1.3'],
    ['IN', 'required', 'TLSv1.3'],
  ])
  const closed = await withTls({ KAFKA_LISTENER_NAME_IN_SSL_CIPHER_SUITES: 'TLS_AES_256_GCM_SHA384' })
  expect(closed.listeners.map(({ name }) => name)).toEqual(['OUT'])
  expect(closed.leftOut.join()).toMatch(/IN stays closed: Loupe cannot apply .*cipher.suites.*port 29092/)
  await expect(withTls({ KAFKA_SSL_CIPHER_SUITES: 'x' })).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('No listener'),
  })
})

it("follows the images: Bitnami's prefix, and what a script exports before the start", async () => {
  const variables = { KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false', KAFKA_NUM_PARTITIONS: 2 }
  const bitnami = await read(withVariables(variables, { image: 'bitnami/kafka' }))
  expect(bitnami.configs).toEqual({ 'num.partitions': '2' })
  expect(bitnami.leftOut.join()).toContain('KAFKA_AUTO_CREATE_TOPICS_ENABLE')
  const command = ['bash', '-c', 'export KAFKA_NUM_PARTITIONS=5; /etc/confluent/docker/run']
  expect((await read(withVariables(variables, { command }))).configs['num.partitions']).toBe('5')
})

const script = (text: string, fields: object = {}) => ({
  image: 'confluentinc/cp-kafka:7.6.1',
  command: ['bash', '-c', text],
  ...fields,
})
const redpanda = (flags: string) => ({
  kafka: { image: 'redpandadata/redpanda', command: `redpanda start ${flags}` },
})

it.each([
  [{ init: script(`cd /s/none && ${CREATE} a`, { volumes: ['.:/s'] }) }, 'because of the folder /s/none'],
  [{ init: script('kafka-topics --create --topic a') }, 'without the address of a broker'],
  [{ init: script(`${CREATE.replace('29092', '1234')} a`) }, 'the port 1234'],
  [{ init: script('kafka-topics --zookeeper kafka:2181 --create --topic a') }, 'since Kafka 3.0'],
  [{ kafka: script(`${CREATE} a; /etc/confluent/docker/run`) }, 'before it starts its broker'],
  [
    { other: script(`${CREATE} orders --if-not-exists --partitions 5`) },
    'the order of this service and init',
  ],
  [{ init: script(`${CREATE} a-b; ${CREATE.replace('create', 'delete')} '(?=a).*'`) }, 'skips kafka-topics'],
  [
    {
      init: script(
        'kafka-acls --bootstrap-server kafka:29092 --add --allow-principal User:a --allow-host 172.18.0.1 --topic a',
      ),
    },
    'the hosts 172.18.0.1',
  ],
  [
    {
      registry: { environment: { SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: 'SSL://cloud.example:9092' } },
    },
    'does not use the variable SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS',
  ],
  [
    {
      registry: {
        environment: {
          SCHEMA_REGISTRY_AVRO_COMPATIBILITY_LEVEL: 'full',
          SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL: 'none',
        },
      },
    },
    'two compatibility levels',
  ],
])('names what can differ from Docker in %j', async (changes, sentence) => {
  expect((await read(changes)).leftOut.join('\n')).toContain(sentence)
})

it('doubts nothing in a set-up that runs beside its broker, or after the same one', async () => {
  const { leftOut } = await read({
    kafka: script(`(sleep 9; ${CREATE} a) & /etc/confluent/docker/run`),
    other: script(`${CREATE} orders --if-not-exists`),
    registry: { environment: { SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: 'PLAINTEXT://broker:29092' } },
  })
  expect(leftOut.join()).not.toMatch(/Doubtful|does not use/)
})

it('leaves an application with Docker although its health check creates a topic', async () => {
  const { dockerNames } = await read({ app: { image: 'shop', healthcheck: { test: `${CREATE} a` } } })
  expect(dockerNames).toEqual(['app'])
})

it.each([
  ['', 'true'],
  ['--set redpanda.developer_mode=false', 'true'], // rpk has chosen the mode before it applies --set
  ['--set redpanda.auto_create_topics_enabled=false', 'false'],
])("creates topics on demand as Redpanda's image does with the flags '%s'", async (flags, value) => {
  expect((await read(redpanda(flags))).configs['auto.create.topics.enable']).toBe(value)
})

it('changes each topic that rpk names, and none in a dry run', async () => {
  const rpk = 'rpk -X brokers=kafka:9092 topic'
  const init = script(
    `${rpk} create a b; ${rpk} create c --dry; ${rpk} alter-config a b --set retention.ms=5`,
  )
  const { topics } = await read({ ...redpanda(''), init })
  expect(topics.map(({ name, configs }) => `${name} ${configs.get('retention.ms')}`)).toEqual(['a 5', 'b 5'])
})

it('skips the comments of a JAAS file, and names a password that it cannot know', async () => {
  const section = (users: string) => `KafkaServer { // 5" {x}\n a.PlainLoginModule required ${users}; };`
  const text = `${section('user_a="1" user_b="${secret}"')}\n/* ${section('user_old="2"')} */`
  fs.writeFileSync(path.join(folder, 'jaas'), text)
  const variables = {
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'IN:PLAINTEXT,OUT:SASL_PLAINTEXT',
    KAFKA_SASL_ENABLED_MECHANISMS: 'PLAIN',
    KAFKA_OPTS: '-Djava.security.auth.login.config=/jaas',
  }
  const { listeners, leftOut } = await read(withVariables(variables, { volumes: ['./jaas:/jaas'] }))
  expect(listeners[0]?.logins?.plainUsers).toEqual({ a: '1' })
  expect(leftOut.join()).toContain('The PLAIN user b: its password has a placeholder')
})

it.each([
  ['bitnami/kafka', '/bitnami/kafka/config', '7', 'KAFKA_CFG_NUM_PARTITIONS'],
  ['bitnami/kafka', '/backup', '3', 'the mount /backup'],
  ['apache/kafka', '/mnt/shared/config', '7', 'KAFKA_CFG_NUM_PARTITIONS'],
  ['apache/kafka', '/etc/kafka', undefined, 'the mount /etc/kafka'],
])('reads a properties file as %s does in %s', async (image, target, partitions, unused) => {
  fs.writeFileSync(path.join(folder, 'own'), 'num.partitions=7')
  const volumes = [`./own:${target}/server.properties`]
  const { configs, leftOut } = await read(withVariables({ KAFKA_CFG_NUM_PARTITIONS: 3 }, { image, volumes }))
  expect(configs['num.partitions']).toBe(partitions)
  expect(leftOut.join()).toMatch(new RegExp(`${unused}|cfg.num.partitions`))
})

it('names an authorizer that only some brokers have', async () => {
  const shared = { ...SERVICES.kafka.environment, KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181' }
  const { leftOut } = await read({
    ...withVariables({ ...shared, KAFKA_AUTHORIZER_CLASS_NAME: 'kafka.security.authorizer.AclAuthorizer' }),
    second: { ...SERVICES.kafka, environment: shared },
  })
  expect(leftOut.join()).toContain('authorizer.class.name: It differs between the brokers')
})

it.each(['"a\n    image: b', '[a,\n    image: b'])('refuses a value without an end: %j', async (value) => {
  const file = path.join(folder, 'broken.yaml')
  fs.writeFileSync(file, `services:\n  kafka:\n    command: ${value}\n`)
  await expect(readDeployment({ kind: 'compose', paths: [file] }, {})).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('YAML'),
  })
})

it('leaves every other service to Docker, and recognises the clients among them', async () => {
  const others = {
    redis: { image: 'redis:7', environment: { KAFKA_BROKERS: 'kafka:29092' } },
    grafana: { image: 'grafana/grafana', depends_on: ['kafka'] },
    web: { build: '.', depends_on: ['db'] },
    db: { image: 'postgres:16' },
    mail: { image: 'mailhog/mailhog', profiles: ['debug'] },
  }
  const { dockerNames, docker, leftOut } = await read({
    ...others,
    billing: { build: '.', depends_on: ['kafka', 'db'] },
    feed: { image: 'feed', environment: { BROKERS: 'broker:29092' } },
    ui: { image: 'kafbat/kafka-ui' },
  })
  expect(dockerNames).toEqual(['redis', 'grafana', 'web', 'db', 'billing', 'feed', 'ui'])
  expect(docker.clients.map(({ name }) => name)).toEqual(['billing', 'feed', 'ui'])
  expect(leftOut).toContain('mail: in a profile that COMPOSE_PROFILES does not name.')
})

it.each([
  ['confluentinc/cp-kafka:7.6.1', undefined, undefined, true],
  ['confluentinc/confluent-local:8.0.0', '0', '1', false],
  ['apache/kafka:4.0.0', undefined, undefined, false],
  ['bitnami/kafka:3.6', '0', '1', true],
  ['bitnami/kafka:4.0', undefined, '1', false],
  ['wurstmeister/kafka', '0', '1', true],
])('takes what %s sets without a variable', async (image, delay, replicas, acceptsFutureRecords) => {
  const { imageConfigs } = await read({ kafka: { image } })
  expect([
    imageConfigs['group.initial.rebalance.delay.ms'],
    imageConfigs['transaction.state.log.replication.factor'],
    'log.message.timestamp.after.max.ms' in imageConfigs,
  ]).toEqual([delay, replicas, acceptsFutureRecords])
})

it('takes no port that other projects publish, unless the file publishes it too', async () => {
  const api = { image: 'shop/api', environment: { KAFKA_BROKERS: 'kafka:29092' } }
  const { listeners } = await read({ api })
  expect(listeners[0]?.brokers?.[0]?.port).toBe(9_092)
  expect(listeners[1]).toMatchObject({ name: 'CONTAINERS', port: expect.toSatisfy((port) => port >= 23_240) })
  const inner = { KAFKA_LISTENERS: 'IN://:29092', KAFKA_ADVERTISED_LISTENERS: 'IN://kafka:29092' }
  expect((await read(withVariables(inner))).listeners).toMatchObject([{ brokers: [{ port: 0 }] }])
})

const STRIMZI = 'quay.io/strimzi/kafka:0.45.0-kafka-3.9.0'
const REDPANDA = { image: 'redpandadata/redpanda:v24.3.5', environment: {} }
const startWith = (file: string) => `sh -c 'bin/kafka-server-start.sh ${file} --override num.partitions=2'`
const mount = (target: string) => [{ source: 'own', target }]

it.each([
  [{ image: STRIMZI, command: startWith('config/server.properties') }, '0', '1'],
  [{ image: STRIMZI, command: startWith('./config/kraft/server.properties') }, undefined, '1'],
  [{ image: STRIMZI, command: startWith('/tmp/server.properties') }, undefined, undefined],
  [
    { image: 'quay.io/strimzi/kafka:0.46.0-kafka-4.0.0', command: startWith('config/server.properties') },
    undefined,
    '1',
  ],
  [{ image: 'apache/kafka:3.8.0', command: startWith('/opt/kafka/config/server.properties') }, '0', '1'],
  [{ image: 'bitnami/kafka:3.6', command: startWith('config/kraft/server.properties') }, undefined, '1'],
  [{ command: 'kafka-server-start /etc/kafka/server.properties' }, '0', '1'],
  [{ image: 'debezium/kafka:2.7' }, undefined, '1'],
  [{ image: 'debezium/kafka:2.7', environment: { CLUSTER_ID: '' } }, '0', '1'],
  [{ image: 'lensesio/fast-data-dev' }, '1000', '1'],
  [{ ...REDPANDA, command: 'redpanda start --mode dev-container' }, '0', undefined],
  [{ ...REDPANDA, command: 'redpanda start' }, '0', undefined],
  [
    { ...REDPANDA, command: 'redpanda start --set redpanda.group_initial_rebalance_delay=50' },
    '50',
    undefined,
  ],
  [{ ...REDPANDA, configs: mount('/etc/redpanda/redpanda.yaml') }, undefined, undefined],
  [{ ...REDPANDA, configs: mount('/etc/redpanda/.bootstrap.yaml') }, undefined, undefined],
])('takes the defaults of the start %j', async (kafka, delay, replicas) => {
  const deployment = await read({ kafka }, { configs: { own: { content: 'rpk: {}' } } })
  const configs = { ...deployment.imageConfigs, ...deployment.configs }
  expect([
    configs['group.initial.rebalance.delay.ms'],
    configs['transaction.state.log.replication.factor'],
  ]).toEqual([delay, replicas])
})
