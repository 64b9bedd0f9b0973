/** A cluster with stored data is restarted from a changing Compose file, while a user changes the cluster too. */
import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import kafkajs from 'kafkajs'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { KafkaClient } from '#broker/client'
import { getDynamicConfigs } from '#broker/client/admin/configs-admin'
import { metadata } from '#broker/protocol/generated/metadata'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { systemRuntime } from '#broker/system'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { type RunningCluster, type StartClusterOptions, startCluster } from '../../electron/library.ts'

const MECHANISM = 'SCRAM-SHA-256'
const SERVER = '--bootstrap-server kafka:9092'
const KAFKA = {
  image: 'confluentinc/cp-kafka:8.4.0',
  ports: ['9092:9092', '9093:9093'],
  environment: {
    KAFKA_ADVERTISED_LISTENERS: 'OPEN://localhost:9092,LOGIN://localhost:9093',
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'OPEN:PLAINTEXT,LOGIN:SASL_PLAINTEXT',
    KAFKA_SASL_ENABLED_MECHANISMS: MECHANISM,
    KAFKA_AUTHORIZER_CLASS_NAME: 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    KAFKA_SUPER_USERS: 'User:ANONYMOUS',
    KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0,
    KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: 1,
    KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: 1,
  },
}

/** The model: a number for each fact, such as `partitions a`. */
type Facts = Map<string, number>

/** One command. `model` returns whether Kafka's tool succeeds, and `perform` makes the same change as a user. */
interface Operation {
  readonly text: string
  readonly model: (facts: Facts) => boolean
  readonly perform?: (kafka: KafkaClient) => Promise<unknown>
}

const set = (facts: Facts, key: string, value: number) => Boolean(facts.set(key, value))
const remove = (facts: Facts, key: string) => facts.delete(key) || true

function listOperations(topic: string, user: string, count: number): Operation[] {
  const [partitions, retention] = [`partitions ${topic}`, `retention.ms ${topic}`]
  const [topics, configs] = [`kafka-topics ${SERVER} --topic ${topic}`, `kafka-configs ${SERVER} --alter`]
  const large = count * 100_000_000
  const create = (facts: Facts) =>
    !facts.has(partitions) && set(facts, partitions, count) && set(facts, retention, large)
  const creation = `${topics} --create --partitions ${count} --config retention.ms=${large}`
  const alter = (type: 'topic' | 'broker', name: string, value: number | null) => (kafka: KafkaClient) =>
    kafka.admin.alterConfigs({ type, name: type === 'topic' ? topic : '' }, [
      { name, operation: value === null ? 'delete' : 'set', value: value === null ? null : String(value) },
    ])
  const quota = (value: number | null) => (kafka: KafkaClient) =>
    kafka.admin.alterQuota({
      entity: [{ entityType: 'user', entityName: user }],
      key: 'producer_byte_rate',
      value,
    })
  const aclText = `kafka-acls ${SERVER} --allow-principal User:${user} --operation Read --topic ${topic}`
  const acl = {
    resourceType: RESOURCE.TOPIC,
    resourceName: topic,
    patternType: PATTERN.LITERAL,
    principal: `User:${user}`,
    host: '*',
    operation: OPERATION.READ,
    permissionType: PERMISSION.ALLOW,
  }
  return [
    { text: creation, model: create },
    { text: `${creation} --if-not-exists`, model: (facts) => create(facts) || true },
    { text: `${creation} --config no.such=1`, model: () => false },
    { text: `kafka-topics ${SERVER} --list | grep -qx ${topic}`, model: (facts) => facts.has(partitions) },
    {
      text: `${topics} --alter --partitions ${count}`,
      model: (facts) => (facts.get(partitions) ?? count) < count && set(facts, partitions, count),
      perform: (kafka) => kafka.admin.createPartitions(topic, count),
    },
    {
      text: `${topics} --delete`,
      model: (facts) =>
        facts.delete(partitions) && remove(facts, retention) && remove(facts, `records ${topic}`),
    },
    {
      text: `${configs} --topic ${topic} --add-config retention.ms=${large}`,
      model: (facts) => facts.has(partitions) && set(facts, retention, large),
      perform: alter('topic', 'retention.ms', large),
    },
    { text: `${configs} --topic ${topic} --add-config retention.ms=long`, model: () => false },
    {
      text: `${configs} --topic ${topic} --delete-config retention.ms`,
      model: (facts) => facts.has(partitions) && remove(facts, retention),
      perform: alter('topic', 'retention.ms', null),
    },
    {
      text: `${configs} --entity-type brokers --entity-default --add-config message.max.bytes=${large}`,
      model: (facts) => set(facts, 'message.max.bytes ', large),
      perform: alter('broker', 'message.max.bytes', large),
    },
    {
      text: `${configs} --user ${user} --add-config producer_byte_rate=${large}`,
      model: (facts) => set(facts, `quota ${user}`, large),
      perform: quota(large),
    },
    {
      text: `${configs} --user ${user} --delete-config producer_byte_rate`,
      model: (facts) => facts.delete(`quota ${user}`),
      perform: quota(null),
    },
    {
      text: `${configs} --user ${user} --add-config '${MECHANISM}=[password=${count}]'`,
      model: (facts) => set(facts, `password ${user}`, count),
      perform: (kafka) =>
        kafka.admin.setScramPassword({ user, mechanism: MECHANISM, password: String(count) }),
    },
    {
      text: `${configs} --user ${user} --delete-config ${MECHANISM}`,
      model: (facts) => facts.delete(`password ${user}`),
      perform: (kafka) => kafka.admin.deleteScramCredential({ user, mechanism: MECHANISM }),
    },
    {
      text: `${aclText} --add`,
      model: (facts) => set(facts, `acl User:${user} ${topic}`, 1),
      perform: (kafka) => kafka.admin.createAcls([acl]),
    },
    {
      text: `${aclText} --remove --force`,
      model: (facts) => remove(facts, `acl User:${user} ${topic}`),
      perform: (kafka) => kafka.admin.deleteAcls([acl]),
    },
  ]
}

const operation = fc
  .tuple(fc.constantFrom('a', 'b', 'c'), fc.constantFrom('ann', 'bob'), fc.integer({ min: 1, max: 5 }))
  .chain((values) => fc.constantFrom(...listOperations(...values)))
const line = fc.tuple(operation, fc.constantFrom('&&', '||', ';'), operation)
const script = fc.record({ isStrict: fc.boolean(), lines: fc.array(line, { minLength: 4, maxLength: 6 }) })
const day = fc.record({
  scripts: fc.array(script, { minLength: 4, maxLength: 4 }),
  changes: fc.array(operation, { minLength: 10, maxLength: 10 }),
})
type Script = typeof script extends fc.Arbitrary<infer Value> ? Value : never

function modelScript({ isStrict, lines }: Script, facts: Facts): void {
  for (const [first, operator, second] of lines) {
    const hasSucceeded = first.model(facts)
    if (operator === ';' && !hasSucceeded && isStrict) return
    if (operator === (hasSucceeded ? '||' : '&&')) continue
    if (!second.model(facts) && isStrict) return
  }
}

function toService({ isStrict, lines }: Script, index: number) {
  const texts = lines.map(([first, operator, second]) => `${first.text} ${operator} ${second.text}`)
  const service = {
    image: KAFKA.image,
    depends_on: [index === 0 ? 'kafka' : `init${index - 1}`],
    command: ['bash', isStrict ? '-ec' : '-c', texts.join('\n')],
  }
  return [`init${index}`, service] as const
}

async function logIn(cluster: RunningCluster, username: string, password: string): Promise<boolean> {
  const admin = new kafkajs.Kafka({
    brokers: [cluster.listeners['LOGIN'] ?? ''],
    sasl: { mechanism: 'scram-sha-256', username, password },
    retry: { retries: 0 },
    logLevel: kafkajs.logLevel.NOTHING,
  }).admin()
  return admin
    .connect()
    .then(
      () => true,
      () => false,
    )
    .finally(() => admin.disconnect())
}

/** A password cannot be read, so the one of `expected` is tried. */
async function readFacts(cluster: RunningCluster, kafka: KafkaClient, expected: Facts): Promise<Facts> {
  const { admin } = kafka
  const facts: Facts = new Map()
  const { topics } = await kafka.send(metadata, { topics: null }, { broker: 'any' })
  const names = topics.flatMap(({ name }) => (name?.length === 1 ? name : []))
  for (const { name, partitions } of topics)
    if (name?.length === 1) facts.set(`partitions ${name}`, partitions.length)
  for (const topic of names) {
    const [end] = await admin.listOffsets([{ topic, partition: 0, timestampMs: -1 }])
    if (end?.offset !== 0) facts.set(`records ${topic}`, Number(end?.offset))
  }
  const resources = [
    ...names.map((name) => ({ type: 'topic' as const, name })),
    { type: 'broker' as const, name: '' },
  ]
  for (const description of await admin.describeConfigs(resources))
    for (const { name, value } of getDynamicConfigs(description))
      if (name !== 'min.insync.replicas') facts.set(`${name} ${description.name}`, Number(value))
  for (const { entity, values } of await admin.listQuotas())
    facts.set(`quota ${entity[0]?.entityName}`, Number(values[0]?.value))
  for (const { principal, resourceName } of await admin.describeAcls())
    facts.set(`acl ${principal} ${resourceName}`, 1)
  for (const { name } of (await admin.listScramUsers()).filter((user) => !user.name.includes('loupe'))) {
    const password = expected.get(`password ${name}`) ?? 0
    facts.set(`password ${name}`, (await logIn(cluster, name, String(password))) ? password : -1)
  }
  return facts
}

/** Returns a function that runs `work` between a start and a stop of the same cluster. */
function createProject(options: StartClusterOptions = {}) {
  const folder = createTemporaryFolder()
  const compose = path.join(folder, 'compose.yaml')
  return async (services: object, work: (cluster: RunningCluster, kafka: KafkaClient) => Promise<void>) => {
    fs.writeFileSync(compose, stringify({ services }))
    const cluster = await startCluster({ compose, port: 0, dataDir: path.join(folder, 'data'), ...options })
    const kafka = new KafkaClient({
      bootstrapServers: [cluster.bootstrap],
      clientId: 'user',
      runtime: systemRuntime,
    })
    try {
      await work(cluster, kafka)
    } finally {
      await kafka.close()
      await cluster.stop()
    }
  }
}

const outputFolder = createTemporaryFolder()
const generatedProject = createProject()
const serviceProject = createProject({ connect: { allowedFolders: [outputFolder] } })
const dayCount = caseCount(40)

it('gives generated init steps and user changes the effect that a model of Kafka gives them', {
  timeout: dayCount * WAIT_TIMEOUT_MS,
}, async () => {
  const facts: Facts = new Map([['password ann', 9]])
  const format = `kafka-storage format --ignore-formatted --add-scram '${MECHANISM}=[name=ann,password=9]'`
  const broker = { ...KAFKA, command: ['bash', '-c', `${format}; /etc/confluent/docker/run`] }
  for (const { scripts, changes } of await fc.sample(day, { seed: pickSeed(), numRuns: dayCount })) {
    const services = { kafka: broker, ...Object.fromEntries(scripts.map(toService).toReversed()) }
    for (const each of scripts) modelScript(each, facts)
    await generatedProject(services, async (cluster, kafka) => {
      expect(await readFacts(cluster, kafka, facts), stringify([services, cluster.report])).toEqual(facts)
      for (const { model, perform } of changes)
        if (perform !== undefined && model(facts)) await perform(kafka)
      const producer = kafka.producer()
      for (const topic of ['a', 'b', 'c'].filter((name) => facts.has(`partitions ${name}`))) {
        await producer.send({ topic, partition: 0, key: null, value: Buffer.from('lamp') })
        facts.set(`records ${topic}`, (facts.get(`records ${topic}`) ?? 0) + 1)
      }
      await producer.close()
    })
  }
})

it("keeps the user's registry settings, connectors, queries and SCRAM users", {
  timeout: 4 * WAIT_TIMEOUT_MS,
}, async () => {
  const services = {
    kafka: {
      ...KAFKA,
      command: [
        'bash',
        '-c',
        `kafka-storage format -S '${MECHANISM}=[name=ann,password=1]' -S '${MECHANISM}=[name=bob,password=1]'; /etc/confluent/docker/run`,
      ],
    },
    registry: {
      image: 'confluentinc/cp-schema-registry:5.5.3',
      environment: { SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL: 'full' },
    },
    connect: { image: 'confluentinc/cp-kafka-connect' },
    ksql: { image: 'confluentinc/ksqldb-server' },
  }
  const call = async (method: string, url: string, body?: object) => {
    const headers = { 'content-type': 'application/json', connection: 'close' }
    const response = await fetch(url, { method, headers, ...(body && { body: JSON.stringify(body) }) })
    expect(response.ok, await response.clone().text()).toBe(true)
    return response.json()
  }
  await serviceProject(services, async ({ schemaRegistry, connect, ksql, report }, { admin }) => {
    expect(report?.taken).toContain('The SCRAM users ann, bob.')
    expect(await call('GET', `${schemaRegistry}/config`)).toEqual({ compatibilityLevel: 'FULL' })
    expect(await call('POST', `${schemaRegistry}/subjects/s/versions`, { schema: '"int"' })).toEqual({
      id: 1,
    })
    await call('PUT', `${schemaRegistry}/config`, { compatibility: 'NONE' })
    await call('PUT', `${schemaRegistry}/mode`, { mode: 'READONLY' })
    await call('POST', `${ksql}/ksql`, {
      ksql: `CREATE STREAM a (id INT) WITH (kafka_topic='a', partitions=1, value_format='JSON'); CREATE STREAM b AS SELECT * FROM a;`,
    })
    const file = path.join(outputFolder, 'out.txt')
    await call('PUT', `${connect}/connectors/out/config`, {
      'connector.class': 'FileStreamSink',
      topics: 'a',
      file,
    })
    await admin.setScramPassword({ user: 'ann', mechanism: MECHANISM, password: '2' })
    await admin.deleteScramCredential({ user: 'bob', mechanism: MECHANISM })
  })
  await serviceProject(services, async (cluster) => {
    const { schemaRegistry, connect, ksql, report } = cluster
    expect(report?.taken.join()).not.toContain('SCRAM users')
    expect(await call('GET', `${schemaRegistry}/config`)).toEqual({ compatibilityLevel: 'NONE' })
    expect(await call('GET', `${schemaRegistry}/mode`)).toEqual({ mode: 'READONLY' })
    expect(await call('GET', `${connect}/connectors`)).toEqual(['out'])
    expect(await call('POST', `${ksql}/ksql`, { ksql: 'SHOW QUERIES;' })).toMatchObject([
      { queries: [{ sinks: ['B'] }] },
    ])
    expect([await logIn(cluster, 'ann', '2'), await logIn(cluster, 'bob', '1')]).toEqual([true, false])
  })
})
