/** The mutations of a mirror. Its worker and the registry of its target are behind the link. */
import { z } from 'zod'
import { callRegistry } from '../generated-subjects.ts'
import { toAvro } from '../plans/plain-cluster.ts'
import { type Action, type Case, report, type Scenario } from './scenario.ts'
import { type Facts, poll } from './witness.ts'

/** Far enough apart that the ids which the other cases get in between do not reach the next one. */
const ID_STEP = 10_000
const ROLES = ['Source', 'Checkpoint', 'Heartbeat']
const Status = z.object({ connector: z.object({ state: z.string() }) })

const toId = (name: Case['name']) => ID_STEP * Number(/x(\d+)x/.exec(name(''))?.[1])

async function readStates({ witness }: Case): Promise<string[]> {
  const states: string[] = []
  for (const name of await witness.listConnectors())
    states.push(Status.parse(await witness.call('connect', `GET connectors/${name}/status`)).connector.state)
  return states
}

const withStopped =
  (roles: readonly string[]): Action =>
  async (testCase) => {
    const { witness, name, mirror } = testCase
    for (const role of roles)
      await witness.call('connect', 'POST connectors', {
        name: name(`m-${role.toLowerCase()}`),
        initial_state: 'STOPPED',
        config: {
          'connector.class': `org.apache.kafka.connect.mirror.Mirror${role}Connector`,
          'source.cluster.alias': name('east'),
          'target.cluster.alias': 'west',
          'source.cluster.bootstrap.servers': mirror.bootstrap,
          topics: name('none'),
          groups: name('none'),
          'errors.retry.delay.max.ms': '10000',
        },
      })
    await poll(async () => (await readStates(testCase)).every((state) => state === 'STOPPED'))
  }

const countConnectors =
  (isCounted: (state: string) => boolean) =>
  async (testCase: Case): Promise<Facts> => ({
    connectors: String((await readStates(testCase)).filter(isCounted).length),
  })

const withSourceSchema: Action = async ({ mirror: { schemaRegistry: url }, name }) => {
  await callRegistry(`${url}/mode/${name('a')}`, 'PUT', { mode: 'IMPORT' })
  const version = { schema: toAvro(name('1')), id: toId(name), version: 1 }
  await callRegistry(`${url}/subjects/${name('a')}/versions`, 'POST', version)
  await callRegistry(`${url}/config/${name('a')}`, 'PUT', { compatibility: 'FULL' })
}

const OF_MIRROR = { area: 'connect', interferences: [], isComposite: true } as const

export const MIRROR_SCENARIOS: Readonly<Record<string, Scenario>> = {
  'mirror.create': {
    ...OF_MIRROR,
    read: countConnectors(() => true),
    plan:
      async ({ app, connectionId, mirror, name }) =>
      () =>
        report(
          app.mirror.create({
            connectionId,
            ...mirror.ids,
            name: name('m'),
            sourceAlias: name('east'),
            targetAlias: 'west',
            topics: name('none'),
            groups: name('none'),
            keepsTopicNames: false,
            isExactlyOnce: false,
            syncsGroupOffsets: false,
            readsSourceOnly: true,
            settings: '',
            acceptsPlainSecrets: false,
          }),
        ),
    effect: { connectors: String(ROLES.length) },
  },
  'mirror.resume': {
    ...OF_MIRROR,
    arrange: withStopped(ROLES),
    read: countConnectors((state) => state !== 'STOPPED'),
    plan:
      async ({ app, connectionId, name }) =>
      () =>
        report(app.mirror.resume({ connectionId, connector: name('m-source') })),
    effect: { connectors: String(ROLES.length) },
  },
  'mirror.complete': {
    ...OF_MIRROR,
    arrange: withStopped(['Source', 'Checkpoint']),
    read: countConnectors(() => true),
    plan:
      async ({ app, connectionId, name }) =>
      () =>
        report(app.mirror.complete({ connectionId, connector: name('m-source') })),
    effect: { connectors: String(ROLES.length) },
  },
  'mirror.copySchemas': {
    area: 'schemaRegistry',
    arrange: withSourceSchema,
    plan:
      async ({ app, connectionId, mirror, name }) =>
      () =>
        report(app.mirror.copySchemas({ connectionId, sourceId: mirror.ids.sourceId, ids: [toId(name)] })),
    effect: {
      'subject/a/fields': '1',
      'subject/a/ids': '*',
      'subject/a/config': 'FULL',
      'subject/a/mode': null,
    },
    interferences: [],
    isUnreadable: true,
  },
}
