/** Uses every thread and process of an installed app once. The compiler asks for a step when a list of workers grows. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import type { CLUSTER_WORKERS } from '#broker/system/threads/worker-entries'
import { type AppClient, contract } from '#contract'
import { createClient } from '#contract/client'
import { LOCAL_CONNECTION_ID as connectionId } from '#contract/values'
import { connectToHost } from '../../electron/host/web-socket-transport.ts'
import type { APP_WORKERS } from '../../electron/runtime/app-workers.ts'

export interface Installation {
  /** Of a running app, as this process reaches it. */
  readonly dataDirectory: string
  /** Runs the installed command in that directory, and returns its output. Rejects if it fails. */
  readonly loupe: (...words: string[]) => Promise<string>
}

type Step = (parts: Installation & { readonly client: AppClient }) => Promise<unknown>

/** In the order in which they build on each other. Windows reserves the name `aux`. */
export const WORKER_STEPS: Record<keyof typeof CLUSTER_WORKERS | keyof typeof APP_WORKERS, Step> = {
  node: async ({ client, loupe }) => {
    await client.localCluster.start({ connectionId })
    await loupe('topics', 'create', 'aux', 'Aux', 'numbers', '--partitions=1', '--yes')
  },
  copier: async ({ dataDirectory, loupe }) => {
    fs.writeFileSync(path.join(dataDirectory, 'café list.csv'), 'total,name\r\n2,Zoë\r\n3,Bo\r\n')
    await loupe('import', 'café list.csv', 'aux', '--yes')
    await loupe('copy', 'aux', 'Aux', '--filter', 'total = 2', '--yes')
  },
  messageReader: async ({ loupe }) =>
    assert.equal(await loupe('consume', 'Aux', '--format=raw'), '{"total":2,"name":"Zoë"}'),
  // The condition takes two milliseconds for each record, so the search wants a second core.
  prefilter: async ({ dataDirectory, loupe }) => {
    const lines = Array.from({ length: 800 }, (_, index) => `{"n":${index}}`)
    fs.writeFileSync(path.join(dataDirectory, 'slow.ndjson'), lines.join('\n'))
    await loupe('topics', 'create', 'slow', '--partitions=1', '--yes')
    await loupe('import', 'slow.ndjson', 'slow', '--yes')
    const condition =
      'const end = Date.now() + 2; while (Math.sign(end - Date.now()) === 1); return value.n === 799'
    assert.equal(await loupe('consume', 'slow', '--where', condition, '--format=raw'), '{"n":799}')
  },
  exactCopier: async ({ loupe }) => {
    const words = 'local-copy local --record aux-0@1 --exact --to-file moment.loupe --format=json'.split(' ')
    assert.equal(JSON.parse(await loupe(...words)).recordCount, 2)
  },
  sqlEngine: async ({ loupe }) =>
    assert.match(await loupe('sql', 'SELECT sum(total) FROM "aux"', '--format=csv'), /^5$/m),
  schemaRegistry: ({ dataDirectory, loupe }) => {
    fs.writeFileSync(path.join(dataDirectory, 'name.avsc'), '"string"')
    return loupe('schemas', 'register', 'name', 'name.avsc', '--yes')
  },
  schemaReader: async ({ client }) =>
    assert.match(JSON.stringify(await client.schemas.details({ connectionId, subjects: ['name'] })), /AVRO/),
  connect: async ({ dataDirectory, loupe }) => {
    fs.cpSync(
      path.join(import.meta.dirname, '../../docs/examples/connect-plugins/counter-source.mjs'),
      path.join(dataDirectory, 'connect/plugins/counter-source.mjs'),
    )
    assert.match(await loupe('connectors', 'plugins'), /example.CounterSourceConnector/)
  },
  connectJob: async ({ dataDirectory, loupe }) => {
    const config = { 'connector.class': 'example.CounterSourceConnector', topic: 'numbers' }
    fs.writeFileSync(path.join(dataDirectory, 'counter.json'), JSON.stringify({ name: 'counter', config }))
    await loupe('connectors', 'create', 'counter.json', '--yes')
    assert.match(await loupe('consume', 'numbers', '--follow', '--limit=1'), /number \d/)
  },
  ksql: async ({ loupe }) => {
    const script = `SET 'auto.offset.reset' = 'earliest'; CREATE STREAM s (total INT, name STRING) WITH (KAFKA_TOPIC = 'aux', VALUE_FORMAT = 'JSON'); CREATE TABLE t AS SELECT name, SUM(total) * 111 AS n FROM s GROUP BY name; SELECT * FROM t EMIT CHANGES LIMIT 2;`
    assert.match(await loupe('ksql', script, '--yes'), /Zoë.*222/)
  },
  restProxy: async ({ client }) => {
    const { restProxy } = await client.localCluster.start({ connectionId })
    assert.match(await (await fetch(`${restProxy}/topics`)).text(), /"aux"/)
  },
  balancer: async ({ client }) =>
    assert(
      (await client.balancer.checkStop({ connectionId, brokerId: 1 })).some(({ topic }) => topic === 'aux'),
    ),
  mirrorReader: async ({ client }) => {
    const target = await client.localCluster.create({
      name: 'standby',
      brokerCount: 1,
      kafkaVersion: '4.0',
      isSecured: false,
      port: 0,
    })
    await client.localCluster.start(target)
    const flags = {
      keepsTopicNames: false,
      isExactlyOnce: false,
      syncsGroupOffsets: true,
      readsSourceOnly: false,
    }
    const spec = {
      ...flags,
      name: 'm',
      sourceId: connectionId,
      targetId: target.connectionId,
      sourceAlias: 'a',
      targetAlias: 'b',
      topics: 'aux',
      groups: '',
      settings: '',
    }
    assert.equal((await client.mirror.plan({ connectionId, spec })).topics[0]?.remoteTopic, 'a.aux')
    await client.localCluster.stop(target)
  },
  experiment: ({ client }) =>
    finishJob(
      client,
      client.experiments.run({
        fault: 'stopLeader',
        faultSeconds: 1,
        rackDelayMs: 0,
        recordsPerSec: 10,
        loads: [{ acks: 'all', isIdempotent: true, minInSyncReplicas: 2 }],
      }),
    ),
}

/** It reads the address itself, because a process id under Wine means nothing here. */
export async function runJourneyStep(installation: Installation, step: Step): Promise<void> {
  const { app } = JSON.parse(
    fs.readFileSync(path.join(installation.dataDirectory, 'local-address.json'), 'utf8'),
  )
  const transport = await connectToHost(app)
  assert(transport !== null, 'the app answers')
  const handle = createClient(contract, transport)
  await step({ ...installation, client: handle.client }).finally(() => handle.close())
}

export async function finishJob(
  client: AppClient,
  start: Promise<{ readonly jobId: string }>,
): Promise<void> {
  const { jobId } = await start
  for await (const jobs of client.jobs.watch({})) {
    const job = jobs.find(({ id }) => id === jobId)
    if (job !== undefined && job.state !== 'running')
      return assert.equal(job.state, 'done', String(job.result))
  }
}
