import { afterAll, beforeAll, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { contract } from '#contract'
import type { Area, Mutation } from '#contract/define'
import { createHeadlessPlatform } from '../../platform/headless/headless-platform.ts'
import { PLAINTEXT_SETTINGS } from '../../testing/connections-fixture.ts'
import { type App, createApp } from '../../wiring/create-app.ts'

const context = { signal: new AbortController().signal }
const dataDirectory = createTemporaryFolder()
const mutations = Object.entries<Area>(contract).flatMap(([area, methods]) =>
  Object.entries(methods)
    .filter((entry): entry is [string, Mutation] => entry[1].kind === 'mutation')
    .map(([method, definition]) => ({ area, method, name: `${area}.${method}`, ...definition })),
)
const fieldsOf = ({ input }: Pick<Mutation, 'input'>) => Object.keys(Reflect.get(input, 'shape') ?? {})
// The local cluster has no write protection, and its own mutations name no connection.
const clusterMutations = mutations.filter(
  ({ area, effect }) => effect !== 'local-setting' && area !== 'localCluster',
)

let app: App

beforeAll(async () => {
  const platform = createHeadlessPlatform({ dataDirectory, notice: null })
  app = await createApp({ platform, logger: silentLogger, isDemoAllowed: false, printNotice: () => {} })
})

afterAll(async () => {
  await app.dispose()
})

/** No broker listens, so a mutation that passed its check would fail with another error. */
async function callOn(guard: 'readOnly' | 'typed', { area, method }: { area: string; method: string }) {
  const { id } = await app.services.connections.save(
    {
      ...PLAINTEXT_SETTINGS,
      bootstrapServers: '127.0.0.1:1',
      name: `${guard} ${area}.${method}`,
      guard,
      color: 1,
      environment: 'production',
    },
    context,
  )
  const input = {
    connectionId: id,
    confirmation: 'yes',
    name: 'orders',
    topic: 'orders',
    target: { topic: 'orders' },
    partition: 1,
    groupId: 'billing',
    changes: [{ change: { type: 'deleteTopic', topic: 'orders' } }],
  }
  return Reflect.get(Reflect.get(app.services, area), method)(input, context)
}

it.each(clusterMutations)('rejects $name on a read-only connection', async (mutation) => {
  expect(fieldsOf(mutation)).toEqual(expect.arrayContaining(['connectionId', 'confirmation']))
  await expect(callOn('readOnly', mutation)).rejects.toMatchObject({ code: 'read-only' })
})

it('asks for the name of the changed object', async () => {
  const names: Record<string, string> = {}
  for (const mutation of clusterMutations) {
    const error = await callOn('typed', mutation).catch((caught: unknown) => caught)
    expect(error.code).toBe('confirmation-required')
    names[mutation.name] = error.detail.objectName
  }
  expect(names).toMatchObject({
    'brokers.electPreferred': 'preferred leaders',
    'changes.apply': 'orders',
    'copy.start': 'orders',
    'groups.delete': 'billing',
    'offsets.restore': 'billing',
    'producing.send': 'orders',
    'topics.deleteRecords': 'orders',
    'transactions.abort': 'orders-1',
  })
})

it('declares no mutation that takes a confirmation as a local setting', () => {
  const local = mutations.filter(({ effect }) => effect === 'local-setting')
  expect(local.filter((mutation) => fieldsOf(mutation).includes('confirmation'))).toEqual([])
})
