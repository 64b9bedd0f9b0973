/** The commands of a file against a cluster that has stored data. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { readDeployment } from '../read-deployment.ts'
import { readAcls } from './read-acls.ts'
import type { StoredState } from './step.ts'

const file = path.join(createTemporaryFolder(), 'compose.yaml')
const TOOLS = String.raw`T="kafka-topics --bootstrap-server kafka:9092"; C="kafka-configs --bootstrap-server kafka:9092"
A="kafka-acls --bootstrap-server kafka:9092"; R="rpk -X brokers=kafka:9092"
next() { $T --create --topic next; }`
const KAFKA = {
  image: 'confluentinc/cp-kafka:7.6.1',
  environment: { KAFKA_NODE_ID: 101, KAFKA_AUTHORIZER_CLASS_NAME: 'StandardAuthorizer' },
}
const STATE: StoredState = {
  topics: ['orders', 'test-1', 'test-2'].map((name) => ({
    name,
    partitionCount: 3,
    replicationFactor: 1,
    configs: new Map([['retention.ms', '5']]),
  })),
  settingNames: new Map([['the user shop', ['producer_byte_rate']]]),
  credentials: [{ name: 'ann', mechanism: 'SCRAM-SHA-256' }],
  acls: readAcls('kafka-acls --add --allow-principal User:ann --producer --topic orders'.split(' ')),
  defaults: { partitionCount: 1, replicationFactor: 1 },
}

const script = (text: string, fields: object = {}) => ({
  image: KAFKA.image,
  command: ['bash', '-c', `${TOOLS}\n${text}`.replaceAll('$', () => '$$')],
  ...fields,
})

/** Returns the lines of the report that come from the commands. */
async function restart(services: object) {
  fs.writeFileSync(file, stringify({ services: { kafka: KAFKA, ...services } }))
  const deployment = await readDeployment({ kind: 'compose', paths: [file], hasFreePorts: true }, {})
  const evaluation = deployment.evaluate({ state: STATE })
  const { taken, leftOut } = deployment.describe({ evaluation, hasStoredData: true })
  return {
    taken: taken
      .filter((line) => !/^(1 broker|The listener|The brokers|The authorizer)/.test(line))
      .join(' '),
    leftOut: leftOut.filter((line) => !/^(node\.id|Without effect)/.test(line)).join(' '),
  }
}

const NEXT = 'The topics next.'
const GROW = '[ "$n" -lt 4 ] && $T --alter --topic orders --partitions 4; [ "$n" -lt 3 ] && next; true'
const GROWN = 'More partitions for orders (4 in total).'

it.each([
  ['$T --create --if-not-exists --topic orders --partitions 3', ''],
  ['$T --list | grep -qx orders || next', ''],
  ['$T --describe --topic orders && next', NEXT],
  [
    '$T --create --if-not-exists --topic orders --partitions 1; $T --alter --topic orders --partitions 4',
    GROWN,
  ],
  [`n=$($T --describe --topic orders | grep -c 'Partition: '); ${GROW}`, GROWN],
  [String.raw`n=$($T --describe --topic orders | grep -oP 'PartitionCount:\s*\K\d+'); ${GROW}`, GROWN],
  [`n=$($T --describe --topic orders | head -1 | awk '{print $6}'); ${GROW}`, GROWN],
  [
    '$T --delete --topic orders; $T --create --topic orders',
    'The deletion of the topics orders. The topics orders.',
  ],
  [`$T --delete --topic 'test-.*'`, 'The deletion of the topics test-1, test-2.'],
  ['$T --delete --if-exists --topic none && next', NEXT],
  [
    '$C --alter --topic orders --add-config "cleanup.policy=[compact,delete]" --delete-config retention.ms',
    'The configs of the topic orders (cleanup.policy, retention.ms removed).',
  ],
  ['$C --describe --topic orders | grep -q retention.ms=5 || next', ''],
  ['$C --alter --entity-type brokers --entity-name 101 --add-config a=1', 'The configs of the broker 1 (a).'],
  ['$C --alter --entity-type brokers --entity-default --add-config a=1', 'The configs of all brokers (a).'],
  [
    '$C --alter --entity-type users --entity-default --entity-type clients --entity-name c --add-config producer_byte_rate=1',
    'The quotas of the client-id c with the default user (producer_byte_rate).',
  ],
  [
    '$C --alter --user shop --delete-config producer_byte_rate',
    'The quotas of the user shop (producer_byte_rate removed).',
  ],
  [
    `$C --alter --user ann --add-config 'SCRAM-SHA-256=[password=x]'`,
    'The passwords of the SCRAM users ann.',
  ],
  ['$C --describe --entity-type users | grep -q ann || next', ''],
  [
    '$C --alter --user ann --delete-config SCRAM-SHA-256',
    'The deletion of the SCRAM users ann (SCRAM-SHA-256).',
  ],
  [
    '$A --remove --force --allow-principal User:ann --operation Write --topic orders',
    'The removal of 1 ACL.',
  ],
  ['$A --remove --force --topic orders --resource-pattern-type any', 'The removal of 3 ACLs.'],
  ['$A --remove --force --topic orders --resource-pattern-type prefixed', ''],
  ['$R topic add-partitions orders -n 1', GROWN],
  [`$R topic delete -r 'test.*'`, 'The deletion of the topics test-1, test-2.'],
  ['$R topic alter-config orders -d retention.ms', 'The configs of the topic orders (retention.ms removed).'],
  ['$R security acl create --allow-principal bob --operation read,describe --topic a --cluster', '4 ACLs.'],
  ['$R acl user delete ann', 'The deletion of the SCRAM users ann (SCRAM-SHA-256).'],
])('applies %s', async (text, taken) => {
  expect(await restart({ init: script(text) })).toEqual({ taken, leftOut: '' })
})

it.each([
  ['set -e; $T --create --topic orders; next', '', /"orders" fails: it exists already.*exit code 1/],
  ['$T --create --topic orders && next', '', /it exists already/],
  ['$T --create --topic orders; next', NEXT, /it exists already/],
  [
    '$T --create --if-not-exists --topic orders --partitions 6 --config retention.ms=9',
    '',
    /orders exists already, and keeps its settings: partitions 3 instead of 6, retention.ms 5 instead of 9/,
  ],
  ['$T --alter --topic orders --partitions 3 && next', '', /partition count is already 3/],
  ['$T --alter --topic orders --config retention.ms=1 && next', '', /only with --zookeeper/],
  ['$C --alter --topic orders --delete-config segment.ms && next', '', /segment.ms is not set/],
  ['$C --alter --topic none --add-config segment.ms=9 && next', '', /it does not exist/],
  [
    '$C --alter --broker 101 --add-config listeners=A://:1 && next',
    NEXT,
    /listeners. It belongs to the deployment/,
  ],
  ['$A --remove --topic orders && next', '', /without --force/],
  ['$R acl user create ann -p other && next', NEXT, /ann exists already, and keeps its password/],
  [
    '$T --create --topic a --config confluent.tier.enable=true && next',
    'The topics a, next.',
    /Loupe does not have/,
  ],
  [
    'if mystery; then $T --delete --topic orders && $T --create --topic orders && next; fi',
    NEXT,
    /its records stay/,
  ],
  ['set -e; mystery; $R topic delete orders', '', /its records stay/],
  ['kafka-topics --bootstrap-server elsewhere:9092 --delete --topic orders', '', /its records stay/],
  ['$T --delete --topic "orders$(mystery)"', '', /Doubtful/],
  ['mystery && $C --alter --topic orders --add-config retention.ms=1', '', /because it can delete records/],
  [
    'mystery && $C --alter --broker-defaults --add-config log.retention.ms=1',
    '',
    /because it can delete records/,
  ],
  [
    'mystery && $C --alter --topic orders --add-config retention.ms=6',
    'The configs of the topic orders (retention.ms).',
    /Doubtful/,
  ],
])('reports what %s does not do', async (text, taken, leftOut) => {
  expect(await restart({ init: script(text) })).toEqual({ taken, leftOut: expect.stringMatching(leftOut) })
})

it('runs a service after its dependencies, and not if it needs the success of one that fails', async () => {
  const first = script('$T --create --topic orders')
  const after = (condition: string) => script('next', { depends_on: { first: { condition } } })
  expect(await restart({ second: after('service_started'), first })).toMatchObject({ taken: NEXT })
  expect(await restart({ second: after('service_completed_successfully'), first })).toEqual({
    taken: '',
    leftOut: expect.stringContaining('second: Its commands do not run, because it waits for first'),
  })
})

it('does not doubt the order of services that depend on each other through a third', async () => {
  const last = script('$T --create --if-not-exists --topic next --partitions 5', { depends_on: ['middle'] })
  const services = { first: script('next'), middle: script('true', { depends_on: ['first'] }), last }
  expect((await restart(services)).leftOut).not.toContain('Doubtful')
})

it('deletes nothing for an inactive profile, or before the broker of the script has started', async () => {
  const deletion = '$T --delete --topic orders'
  expect(await restart({ reset: script(deletion, { profiles: ['reset'] }) })).toMatchObject({ taken: '' })
  const kafka = { ...KAFKA, ...script(`${deletion}; /etc/confluent/docker/run`) }
  expect(await restart({ kafka })).toEqual({
    taken: '',
    leftOut: expect.stringContaining('its records stay'),
  })
})

it('deletes nothing in a script that notes its first run in a mounted folder', async () => {
  const init = script('[ -f /state/done ] || { $T --delete --topic orders; touch /state/done; }', {
    volumes: ['.:/state'],
  })
  expect(await restart({ init })).toEqual({
    taken: '',
    leftOut: expect.stringMatching(/state.done.*its records stay/),
  })
})

it("creates only the missing topics of an image's variable", async () => {
  const environment = { KAFKA_CREATE_TOPICS: 'orders:1:1,log:1:1:compact,delete,compacted:1:1' }
  expect(await restart({ kafka: { image: 'wurstmeister/kafka', environment } })).toEqual({
    taken: 'The topics log, compacted.',
    leftOut: 'The topic orders exists already, and keeps its settings: partitions 3 instead of 1.',
  })
})
