/** Asks what every page asks, and in a full run every reading command, through an imitation of each managed service, and compares it with the full cluster. */

import { afterAll, beforeAll, it } from 'vitest'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { hasFailed } from '#contract/caveat'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import { imitate, listVersions, MANAGED_PROFILES } from '../../electron/testing/managed-profiles.ts'
import { type Answer, findUntruths } from '../../electron/testing/rights/find-untruths.ts'
import {
  type Asker,
  askAll,
  listCommandQuestions,
  listMethodQuestions,
} from '../../electron/testing/rights/questions.ts'
import { fillCluster, grant, saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { holdDisk, holdTime, RECORD_AGE_MS } from '../../electron/testing/rights/standstill.ts'

const USER = 'operator'
const EXPECTED_DIFFERENCES = [
  // Old versions of an API lack these fields, and Loupe shows them as unknown.
  /\.(documentation|type) is "",|\.leaderEpoch is -1,|\.state is "Unknown",|\.text is "Size unknown",/,
  // Without DescribeQuorum, the controller is the broker that the metadata names.
  / brokers\.summary .*\.(controllerId|isController) is /,
  // Event Hubs does not list a stopped group, so Loupe has no sample of it.
  /^Event Hubs loupe groups describe .*\.verdict is "unknown", but really "stopped"/,
  // Aiven's list of ACLs is empty.
  /^Aiven (loupe )?acls/,
  // These services do not have what they do not list.
  /^Confluent Cloud .* silently lacks \{"(name|topic)":"__/,
  /^(MSK Serverless|Redpanda) .*configs.* silently lacks \{"name"/,
]

const questions = new Map([...listMethodQuestions(), ...(IS_FULL_RUN ? listCommandQuestions() : [])])
const resources = new AsyncDisposableStack()
let bootstrap: string
let securedBootstrap: string
let asker: Asker
let truths: ReadonlyMap<string, Answer>

beforeAll(async () => {
  const configs = {
    'offsets.topic.num.partitions': 1,
    'transaction.state.log.num.partitions': 1,
    'super.users': `User:admin;User:ANONYMOUS;User:${USER}`,
  }
  const listeners = [{ name: 'OPEN', protocol: 'PLAINTEXT' }] as const
  const cluster = resources.adopt(
    await startTestCluster({ brokers: 1, security: 'sasl_plaintext', listeners, configs }),
    (each) => each.stop(),
  )
  bootstrap = cluster.listeners['OPEN'] ?? ''
  securedBootstrap = cluster.bootstrap
  const owner = resources.adopt(
    await fillCluster({ open: bootstrap, secured: '', stop: () => cluster.stop() }, RECORD_AGE_MS),
    (each) => each.close(),
  )
  await grant(owner, USER, [['ALLOW', 'READ', 'TOPIC', 'team.']])
  resources.defer(holdTime())
  const { dataDirectory, startApp } = resources.adopt(createCommandFixture(), (each) => each.remove())
  resources.adopt(await startApp(), (each) => each.dispose())
  const backend = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
    await each.close()
  })
  const proxy = resources.adopt(await startCountingProxy(bootstrap, { intercept: holdDisk }), (each) =>
    each.close(),
  )
  const save = (name: string) => saveConnection(backend.client, name, proxy)
  asker = { backend, dataDirectory, connectionId: await save('Everything'), sourceId: await save('Source') }
  truths = await askAll(questions, asker, 'Everything')
})

afterAll(() => resources.disposeAsync())

it.concurrent.for(Object.entries(MANAGED_PROFILES))(
  'tells the truth about %s, or says what it lacks',
  async ([name, profile], { expect }) => {
    const proxy = resources.adopt(
      await startCountingProxy(profile.hasLogin ? securedBootstrap : bootstrap, {
        intercept: (exchange) => imitate(profile, exchange.request, holdDisk(exchange)),
      }),
      (each) => each.close(),
    )
    const { client } = asker.backend
    const connectionId = await saveConnection(client, name, proxy, profile.hasLogin ? USER : undefined)
    const answers = await askAll(questions, { ...asker, connectionId }, name)
    const untruths = [...answers].flatMap(([question, answer]) =>
      findUntruths(answer, truths.get(question) ?? { error: '' }).map(
        (untruth) => `${name} ${question}: ${untruth}`,
      ),
    )
    expect.soft(untruths.filter((text) => !EXPECTED_DIFFERENCES.some((each) => each.test(text)))).toEqual([])
    const { caveats } = await client.transactions.overview({ connectionId })
    expect(hasFailed(caveats)).toBe(false)
    await expect(client.brokers.quorum({ connectionId })).rejects.toThrow(
      /does not support DescribeQuorum|AUTHORIZATION/,
    )
    expect(JSON.stringify([...answers.values()])).not.toMatch(/ZooKeeper/)
    expect(proxy.take().filter(({ api }) => !listVersions(profile).has(api))).toEqual([])
  },
)
