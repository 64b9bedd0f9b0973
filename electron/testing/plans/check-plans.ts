/**
 * Checks apply, promote and undo with generated files: the cluster changes exactly as planned, a second plan is empty,
 * and the changes of a colleague survive. All seeds share two clusters, and each seed empties them first.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { type Random, SeededRandom } from '#broker/base/random'
import type { AppClient } from '#contract'
import type { ClusterChange } from '#contract/kafka/changes'
import { fillPlaceholders, ObjectKind } from '#contract/kafka/config-files'
import { ROLE_TOPIC } from '#contract/kafka/roles'
import { applySteps, type Step } from '../../cli/changes/apply-steps.ts'
import { planPromotion } from '../../cli/changes/plan-promotion.ts'
import { startOwnServices } from '../../cli/connection/own-services.ts'
import { toLocalSettings } from '../../cli/connection/select-connection.ts'
import { startCluster } from '../../library.ts'
import { type Addresses, type Facts, PlainCluster } from './plain-cluster.ts'
import { losesRecords, predictFacts } from './predict-facts.ts'
import { FIXED_FILE, generateFiles } from './random-files.ts'

export const AUTHORIZER_CONFIGS = {
  'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users': 'User:ANONYMOUS',
}

const POLL_MS = 20
const MAX_POLLS = 150
const SERVICE_TOPICS = ['shop-counts-changelog', 'strimzi.cruisecontrol.metrics']

type Side = Awaited<ReturnType<typeof openSide>>

/** `bootstrap` replaces the brokers of the target. Its registry and Connect stay those of Loupe, and it has no SQL. */
export async function startPlanChecks(bootstrap?: string) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-plans-'))
  const start = () =>
    startCluster({
      brokers: 1,
      schemaRegistry: true,
      connect: { allowedFolders: [folder] },
      ksql: bootstrap === undefined,
      configs: {
        ...AUTHORIZER_CONFIGS,
        'offsets.topic.num.partitions': '1',
        'transaction.state.log.num.partitions': '1',
      },
    })
  const [first, second, backend] = await Promise.all([start(), start(), startOwnServices(folder, 'change')])
  const source = await openSide(backend.client, first)
  const target = await openSide(backend.client, { ...second, bootstrap: bootstrap ?? second.bootstrap })
  // The services create their topics at their first use.
  for (const side of [source, target]) {
    await side.plain.client.admin.createTopics(
      SERVICE_TOPICS.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
    )
    await side.plain.client.admin.listGroupOffsets(['any'])
    const options = { site: 'first', facts: {}, hasConnectors: true, hasSql: bootstrap === undefined }
    await applyPlan(
      side,
      await planFiles(side, generateFiles({ below: (bound) => bound - 1 }, options), false),
    )
    await side.plain.client.admin.alterConfigs({ type: 'topic', name: ROLE_TOPIC }, [
      { name: 'cleanup.policy', operation: 'append', value: 'delete' },
    ])
    await side.plain.read()
  }
  return {
    checkSeed: (seed: number) => checkSeed(seed, { source, target }),
    stop: async () => {
      await Promise.all([backend.close(), source.plain.client.close(), target.plain.client.close()])
      await Promise.all([first.stop(), second.stop()])
      fs.rmSync(folder, { recursive: true, force: true })
    },
  }
}

async function openSide(client: AppClient, addresses: Addresses) {
  const { bootstrap: bootstrapServers, schemaRegistry = null, connect, ksql } = addresses
  const connection = await client.connections.attach(
    toLocalSettings({ bootstrapServers, schemaRegistry, connect, ksql }),
  )
  const scopes = ObjectKind.options
    .filter((kind) => kind !== 'sql' || ksql !== undefined)
    .map((kind) => ({ kind, pattern: '*' }))
  const facts: Facts = {}
  return {
    client,
    connection,
    connectionId: connection.id,
    options: { signal: new AbortController().signal },
    scopes,
    plain: new PlainCluster(addresses),
    facts,
  }
}

async function checkSeed(seed: number, { source, target }: Record<'source' | 'target', Side>): Promise<void> {
  const random = new SeededRandom(seed)
  // Only every fifth seed has the kinds that are slow.
  const kinds = {
    hasConnectors: seed % 5 === 1,
    hasSql: seed % 5 === 1 && target.plain.addresses.ksql !== undefined,
  }
  const generate = (side: Side) =>
    generateFiles(random, { ...kinds, facts: side.facts, site: side === source ? 'source' : 'target' })
  await Promise.all([source, target].map(clear))
  await Promise.all(
    [source, target].map(async (side) => checkApply(side, await planFiles(side, generate(side), false))),
  )
  const files = generate(target)
  const prunesFiles = random.below(2) === 0
  await checkPlan(target, random, () => planFiles(target, files, prunesFiles))
  const prunes = random.below(2) === 0
  await checkPlan(target, random, async () => {
    const { differences, caveats } = await target.client.configFiles.compare({
      sourceId: source.connectionId,
      connectionId: target.connectionId,
      scopes: target.scopes,
    })
    assert.deepEqual(
      caveats.filter(({ effect }) => effect === 'incomplete'),
      [],
    )
    const { steps } = await planPromotion(target, differences, {
      prunes,
      hasBrokerConfigs: false,
      sourceName: 'source',
      targetName: 'target',
    })
    const after = predictFacts(
      target.facts,
      steps.map(({ change }) => change),
    )
    for (const [key, value] of Object.entries(target.facts)) {
      assert(
        prunes || (key in after && (!key.endsWith('/state') || after[key] === value)),
        `promote removes or stops ${key}`,
      )
      assert(!key.endsWith('/file') || (after[key] ?? value) === value, `promote changes ${key}`)
    }
    for (const [key, value] of Object.entries(source.facts))
      if (/^(topic\/t-.*\/config|quota|acl\/User:u)/.test(key))
        assert.equal(after[key], value, `promote lacks ${key}`)
    return steps
  })
  if (kinds.hasConnectors) await checkBrokerConfig(target, random)
}

async function clear(side: Side): Promise<void> {
  side.facts = await side.plain.read()
  await checkApply(side, await planFiles(side, FIXED_FILE, true))
  await side.plain.purgeSubjects()
  // Every plan reads this topic, so its history would slow a long run down.
  await side.plain.client.admin.deleteRecords(ROLE_TOPIC, [{ partition: 0, offset: -1 }])
  for (const name of SERVICE_TOPICS) assert(`topic/${name}/partitions` in side.facts, `${name} is pruned`)
}

async function planFiles(
  { client, connectionId, scopes }: Side,
  text: string,
  prunes: boolean,
): Promise<Step[]> {
  const { steps, problems } = await client.configFiles.plan({
    connectionId,
    files: [{ name: 'f', text }],
    prune: prunes ? scopes : [],
    offsets: 'continue', // a run creates its connector again and again
  })
  assert.deepEqual(problems, [])
  return steps
}

async function checkPlan(side: Side, random: Random, plan: () => Promise<Step[]>): Promise<void> {
  const steps = await plan()
  const after = predictFacts(
    side.facts,
    steps.map(({ change }) => change),
  )
  for (const { change } of steps)
    if (change.type === 'topicConfig') {
      const isWarned = steps.some(
        ({ preview }) => preview.objectName === change.topic && preview.destroysData,
      )
      assert.equal(
        isWarned,
        losesRecords(change.topic, { before: side.facts, after }),
        `the warning for ${change.topic}`,
      )
    }
  const theirs = await interfere(side, random)
  const earlier = side.facts
  const undos = await checkApply(side, steps, theirs)
  if (Object.keys(theirs).length === 0) assert.deepEqual(await plan(), [], 'the second plan is not empty')
  await checkUndo(side, undos, { earlier, theirs: await interfere(side, random) })
}

function applyPlan(side: Side, steps: readonly Step[]) {
  return applySteps(
    side,
    steps.map((step) => ({ ...step, change: fillPlaceholders(step.change, () => 'a password') })),
  )
}

/** Returns the undos, newest first. */
async function checkApply(side: Side, steps: readonly Step[], theirs: Facts = {}): Promise<ClusterChange[]> {
  const results = await applyPlan(side, steps)
  if (Object.keys(theirs).length === 0)
    assert.deepEqual(
      results.flatMap(({ error }) => error ?? []),
      [],
    )
  const changes = steps.filter((_, index) => results[index]?.state === 'done').map(({ change }) => change)
  // A change of the colleague ends with an object whose deletion the user has confirmed.
  const survivors = predictFacts(
    theirs,
    changes.filter(({ type }) => type === 'deleteTopic' || type === 'deleteConnector'),
  )
  await expectFacts(side, { ...predictFacts(side.facts, changes), ...survivors })
  return results.flatMap(({ undo }) => undo ?? []).reverse()
}

async function checkUndo(
  side: Side,
  undos: readonly ClusterChange[],
  { earlier, theirs }: Record<'earlier' | 'theirs', Facts>,
): Promise<void> {
  if (undos.length === 0) return
  const results = await side.client.changes.apply({
    connectionId: side.connectionId,
    changes: undos.map((change) => ({ change })),
    isUndo: true,
  })
  await expectFacts(side, {
    ...predictFacts(
      side.facts,
      undos.filter((_, index) => results[index]?.state === 'done'),
      earlier,
    ),
    ...theirs,
  })
  if (Object.keys(theirs).length > 0) return
  assert.deepEqual(
    results.flatMap(({ error }) => error ?? []),
    [],
  )
  for (const key of Object.keys({ ...earlier, ...side.facts })) {
    const [kind, name] = key.split('/')
    const isPermanent =
      key in earlier &&
      (kind === 'user' ||
        key.endsWith('/partitions') ||
        (kind === 'topic' && !(`topic/${name}/partitions` in side.facts)))
    if (!isPermanent) assert.equal(side.facts[key], earlier[key], `undo does not restore ${key}`)
  }
}

async function checkBrokerConfig(side: Side, random: Random): Promise<void> {
  const earlier = side.facts
  const value = String(1e9 + random.below(1e6))
  const change = {
    type: 'brokerConfig',
    brokerId: random.below(2) === 0 ? null : 1,
    config: 'log.retention.ms',
    value,
  } as const
  const previews = await side.client.changes.preview({ connectionId: side.connectionId, changes: [change] })
  assert.deepEqual(
    previews.map(({ before, destroysData }) => [before, destroysData]),
    [['604800000', false]],
  )
  await checkUndo(
    side,
    await checkApply(
      side,
      previews.map((preview) => ({ change, preview, source: '' })),
    ),
    { earlier, theirs: {} },
  )
}

async function interfere(side: Side, random: Random): Promise<Facts> {
  if (random.below(2) === 0) return {}
  const theirs = await side.plain.interfere(random, side.facts)
  await expectFacts(side, { ...side.facts, ...theirs })
  return theirs
}

/** A broker learns of a change after the controller has answered. */
async function expectFacts(side: Side, expected: Facts): Promise<void> {
  let pollCount = 0
  for (
    side.facts = await side.plain.read();
    !isDeepStrictEqual(side.facts, expected);
    side.facts = await side.plain.read()
  ) {
    const keys = Object.keys({ ...side.facts, ...expected }).filter(
      (key) => side.facts[key] !== expected[key],
    )
    assert(
      ++pollCount < MAX_POLLS,
      keys.map((key) => `${key} is ${side.facts[key]}, not ${expected[key]}`).join('\n'),
    )
    await sleep(POLL_MS)
  }
}
