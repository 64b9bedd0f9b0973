/** The services behind the Connect screens manage a Java worker. */

import fs from 'node:fs'
import path from 'node:path'
import { isZero } from '#contract/figure'
import type { ClusterChange } from '#contract/kafka/changes'
import type { Connector } from '#contract/kafka/connect'
import { ConnectionId } from '#contract/values'
import { PLAINTEXT_SETTINGS } from '../../../electron/testing/connections-fixture.ts'
import { CALL_CONTEXT, type CopyFixture, openCopyFixture } from '../../../electron/testing/copy-fixture.ts'
import { CheckFailure, expectEqual, expectText } from '../checks.ts'
import type { Program, RunContext } from '../program.ts'
import { startJavaWorker } from './connect-workers.ts'

const STRING_CONVERTER = 'org.apache.kafka.connect.storage.StringConverter'

export const manageJavaWorkerProgram: Program = {
  name: 'Loupe’s app with a Java Connect worker',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'the app’s services list, validate, create, pause and delete connectors, edit offsets with undo, and explain and fix failed tasks',
  timeoutMs: 180_000,
  isSingleBroker: true,
  run: async (run) => {
    const dataDirectory = path.join(run.folder, 'app')
    fs.mkdirSync(dataDirectory)
    const { app, services } = await openCopyFixture(dataDirectory)
    try {
      const connect = await connectToWorker(run, services)
      await checkSource(connect, path.join(run.folder, 'in.txt'))
      await checkFailedSink(connect, path.join(run.folder, 'out.txt'))
    } finally {
      await app.dispose()
    }
  },
}

type Connect = Awaited<ReturnType<typeof connectToWorker>>

async function connectToWorker(run: RunContext, services: CopyFixture['services']) {
  const worker = await startJavaWorker(run, {
    'offset.flush.interval.ms': 500,
    'plugin.path': path.join(run.folder, 'no-plugins'),
  })
  await worker.waitUntilHealthy()
  const security = { ...PLAINTEXT_SETTINGS.security, connectUrls: worker.url }
  const profile = { name: 'Java', guard: 'open', color: 1, environment: 'development' } as const
  const { id } = await services.connections.save(
    { ...PLAINTEXT_SETTINGS, ...profile, bootstrapServers: run.bootstrap, security },
    CALL_CONTEXT,
  )
  const connectionId = ConnectionId.parse(id)
  const list = () => services.connect.list({ connectionId }, CALL_CONTEXT)
  return {
    list,
    waitUntil: worker.waitUntil,
    validate: (config: Record<string, string>) =>
      services.connect.validate({ connectionId, config }, CALL_CONTEXT),
    offsets: (connector: string) => services.connect.offsets({ connectionId, connector }, CALL_CONTEXT),
    /** Returns the change that undoes it. */
    apply: async (change: ClusterChange) => {
      const [result] = await services.changes.apply({ connectionId, changes: [{ change }] }, CALL_CONTEXT)
      if (result?.state !== 'done') throw new CheckFailure(`${change.type}: ${result?.error}`)
      return result.undo
    },
    waitFor: async (name: string, isReached: (connector: Connector) => boolean) => {
      await worker.waitUntil(async () =>
        (await list()).connectors.some((connector) => connector.name === name && isReached(connector)),
      )
      return services.connect.describe({ connectionId, connector: name }, CALL_CONTEXT)
    },
  }
}

async function checkSource(connect: Connect, file: string): Promise<void> {
  const connector = 'in'
  const config = {
    name: connector,
    'connector.class': 'FileStreamSource',
    file,
    'value.converter': STRING_CONVERTER,
  }
  const { settings } = await connect.validate(config)
  expectEqual(
    'invalid settings',
    settings.flatMap(({ name, errors }) => (errors.length > 0 ? name : [])),
    ['topic'],
  )
  fs.writeFileSync(file, 'one\ntwo\n')
  await connect.apply({
    type: 'saveConnector',
    connector,
    config: { ...config, topic: 'lines' },
    createAs: 'RUNNING',
  })
  await connect.waitUntil(async () => (await connect.offsets(connector)).length > 0)
  const { worker, topics, type } = await connect.waitFor(connector, ({ state }) => state === 'RUNNING')
  expectEqual('the source', [worker.isLoupe, type, topics], [false, 'source', ['lines']])
  for (const state of ['PAUSED', 'STOPPED'] as const) {
    await connect.apply({ type: 'connectorState', connector, state })
    await connect.waitFor(connector, (current) => current.state === state)
  }
  const at = (position: number) => [
    { partition: JSON.stringify({ filename: file }), offset: JSON.stringify({ position }) },
  ]
  const undo = await connect.apply({ type: 'connectorOffsets', connector, offsets: at(4) })
  expectEqual('the changed offsets', await connect.offsets(connector), at(4))
  if (undo !== null) await connect.apply(undo)
  expectEqual('the offsets after undo', await connect.offsets(connector), at(8))
  await connect.apply({ type: 'deleteConnector', connector })
  await connect.waitUntil(async () => (await connect.list()).connectors.length === 0)
}

/** The sink has two faults: a dead letter topic with three replicas, and the wrong converter. */
async function checkFailedSink(connect: Connect, file: string): Promise<void> {
  const connector = 'out'
  let config = {
    name: connector,
    'connector.class': 'FileStreamSink',
    topics: 'lines',
    file,
    'errors.deadletterqueue.topic.name': 'letters',
  }
  await connect.apply({ type: 'saveConnector', connector, config, createAs: 'RUNNING' })
  let previousCause = ''
  const fixes = {
    'more replicas than the cluster has brokers': { 'errors.deadletterqueue.topic.replication.factor': '1' },
    'The record is not JSON': { 'value.converter': 'org.apache.kafka.connect.storage.StringConverter' },
  }
  for (const [cause, settings] of Object.entries(fixes)) {
    const readFailure = ({ tasks }: Connector) => tasks[0]?.failure
    const isNew = (current: Connector) => (readFailure(current)?.cause ?? previousCause) !== previousCause
    const failure = readFailure(await connect.waitFor(connector, isNew))
    previousCause = failure?.cause ?? ''
    expectText(previousCause, cause)
    config = { ...config, ...settings }
    await connect.apply({ type: 'saveConnector', connector, config })
  }
  await connect.waitFor(connector, ({ state, lag }) => state === 'RUNNING' && isZero(lag))
  expectEqual('the file of the sink', fs.readFileSync(file, 'utf8'), 'one\ntwo\n')
}
