/** Apart from masking and rights, each reading tool gives an assistant what the app sees, also when things are broken. */

import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { describeError } from '#broker/base/logger'
import { KafkaClient } from '#broker/client'
import { createTopic } from '#broker/ecosystem/connect/testing/mirror-fixture'
import { systemRuntime } from '#broker/system'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { LOCAL_CONNECTION_ID, withoutVariant } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { TOOLS } from '../../electron/cli/mcp/server.ts'
import { AUDIT } from '../../electron/testing/canary-inputs.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { listFailingConnectors } from '../../electron/testing/failing-connectors.ts'
import { sampleInput } from '../../electron/testing/sample-input.ts'

vi.setConfig({ testTimeout: 4 * WAIT_TIMEOUT_MS, hookTimeout: 4 * WAIT_TIMEOUT_MS })

const connectionId = LOCAL_CONNECTION_ID
const VALUES = {
  connection: 'local',
  topic: 'cards',
  topics: ['cards'],
  group: 'readers',
  connector: 'cast',
  client: 'careless',
  subject: 'notes',
  schema: '"string"',
  value: 'k',
  principal: 'User:reader',
  query: 'SELECT * FROM cards',
  settings: { topics: 'cards' },
}
const INPUTS: Record<string, object> = { audit_topics: AUDIT, explain_group_lag: { seconds: 1 } }
const fixture = createCommandFixture()
const app = await fixture.startApp()
const backend = await openBackend(fixture.dataDirectory, 'read')
const { client } = backend
const CALL = { signal: new AbortController().signal }
let kafka: KafkaClient

/** A client that asks with the id of the app's own pages, whatever id it is given. */
const clientOfApp = Object.fromEntries(
  Object.entries(client).map(([name, area]) => [
    name,
    new Proxy(area, {
      get: (_, method) => (input: { connectionId?: typeof connectionId }, options: object) =>
        Reflect.get(area, method)(
          { ...input, ...(input.connectionId && { connectionId: withoutVariant(input.connectionId) }) },
          options,
        ),
    }),
  ]),
) as typeof client

beforeAll(async () => {
  await app.startLocalCluster()
  await app.services.settings.update({ masksForAssistants: false, assistantAccess: { local: 'read' } }, CALL)
  const bootstrapServers = (await client.connections.list({})).map((each) => each.bootstrapServers)
  kafka = new KafkaClient({
    bootstrapServers,
    clientId: 'careless',
    runtime: systemRuntime,
  })
  await createTopic(kafka, 'cards')
  await kafka.producer().send({ topic: 'cards', key: Buffer.from('k'), value: Buffer.from('{"iban":"x"}') })
  await kafka.admin.alterGroupOffsets('readers', [{ topic: 'cards', partition: 0, offset: 0 }])
  const { cast = {}, skipping = {} } = listFailingConnectors('')
  const changes = [
    ...Object.entries({ cast, skipping }).map(
      ([connector, config]) => ({ type: 'saveConnector', connector, config }) as const,
    ),
    {
      type: 'registerSchema',
      subject: 'notes',
      schema: { type: 'AVRO', text: '"int"', references: [] as [] },
    } as const,
  ]
  await client.changes.apply({ connectionId, changes: changes.map((change) => ({ change })) })
  const text = `CREATE STREAM cards (iban INT) WITH (KAFKA_TOPIC='cards', VALUE_FORMAT='JSON');
    CREATE STREAM copied AS SELECT * FROM cards;`
  await client.ksql.execute({ connectionId, text, start: 0, end: text.length, startAt: 'earliest' })
  await client.clients.addRule({ connectionId, rule: { match: { client: 'other' }, effect: 'disconnect' } })
  await vi.waitFor(
    async () => {
      const items = JSON.stringify((await client.health.check({ connectionId })).items)
      for (const name of ['cast', 'skipping', 'COPIED']) expect(items).toContain(name)
    },
    { timeout: WAIT_TIMEOUT_MS, interval: 500 },
  )
})

afterAll(async () => {
  await kafka.close()
  await backend.close()
  await app.dispose()
  fixture.remove()
})

it.each(TOOLS.filter(({ effect }) => effect === 'read'))('$name', async (tool) => {
  const ask = async (through: typeof client) => {
    const context = {
      backend: { ...backend, client: through },
      clusters: new ScratchClusters(),
      ...CALL,
    }
    const input = tool.input.parse({ ...sampleInput(tool.input, VALUES), ...INPUTS[tool.name] })
    // Times, rates and counts of requests move between two calls.
    const answer = await tool.run(input, context).catch((error: unknown) => {
      // The local cluster has no authorizer.
      expect([tool.name, error]).toMatchObject(['list_acls', { code: 'unsupported' }])
      return describeError(error)
    })
    return JSON.stringify(answer, null, 1).replaceAll(/\d[\d.,]*/g, '0')
  }
  // The first answers fill the caches, and a slow source is left out of them.
  const askBoth = () => Promise.all([ask(client), ask(clientOfApp)])
  await askBoth()
  await vi.waitFor(async () => {
    const [ofAssistant, ofApp] = await askBoth()
    expect(ofAssistant).toBe(ofApp)
  }, WAIT_TIMEOUT_MS)
})

it('gives the command the health of the app', async () => {
  const { items } = await client.health.check({ connectionId })
  const { stdout } = await fixture.call(['health', '--format', 'json'])
  for (const { title } of items) expect(stdout).toContain(title)
})
