/** The proofs of the reset and of the waits, with kafkajs. `npm run interop -- Resets Waits` runs the other libraries. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { RunningCluster } from '#broker/package-types'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import '../../electron/wiring/attach-services.ts' // Vitest needs longer to load it than a test may take
import { listSeeds } from '#broker/testing/case-counts'
import { startCluster } from '../../electron/library.ts'
import { kafkajsDriver, LongLivedClient } from '../interop/kits/long-lived-client.ts'
import { proveApplicationResets } from '../interop/kits/prove-application-resets.ts'
import { proveResets } from '../interop/kits/prove-resets.ts'
import { proveWaits, QUICK_GROUP_CONFIGS } from '../interop/kits/prove-waits.ts'

const python = process.env['LOUPE_CONFLUENT_PYTHON'] ?? ''
const seeds = listSeeds(2)
const timeout = scaleTimeout(60_000) * seeds.length

let cluster: RunningCluster
let client: LongLivedClient

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, schemaRegistry: true, configs: QUICK_GROUP_CONFIGS })
  client = new LongLivedClient(kafkajsDriver([cluster.bootstrap, cluster.schemaRegistry ?? '']))
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
})

it('shows each test a new cluster, while one producer, consumer and serializer live on', {
  timeout,
}, async () => {
  await expect(proveResets(cluster, client, { seeds, hasSerializer: true })).resolves.toBeGreaterThan(0)
})

it('ends no wait before the consumers have their positions, or their records', { timeout }, async () => {
  for (const seed of seeds)
    await expect(
      proveWaits(cluster, client, { seed, protocol: 'classic', followsTopics: false }),
    ).resolves.toBeGreaterThan(0)
})

it('resets and waits for applications that end, with default client ids, late topics and imports', {
  timeout,
  ...skipUnless(python !== '', 'LOUPE_CONFLUENT_PYTHON is not set'),
}, async () => {
  const own = await startCluster({ brokers: 1, schemaRegistry: true, configs: QUICK_GROUP_CONFIGS })
  onTestFinished(() => own.stop())
  await expect(proveApplicationResets(own, python, listSeeds(1))).resolves.toBeGreaterThan(0)
})
