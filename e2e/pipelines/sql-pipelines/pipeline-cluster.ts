/** A cluster with Connect and streaming SQL that keeps its data over a restart, and the `loupe` command for it. */
import fs from 'node:fs'
import path from 'node:path'
import { expect } from 'vitest'
import { z } from 'zod'
import type { Config } from '#broker/ecosystem/connect/settings'
import { callConnect } from '#broker/ecosystem/connect/testing/connect-fixture'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { runInProcess } from '../../../electron/testing/run-in-process.ts'

export type PipelineCluster = Awaited<ReturnType<typeof openPipelineCluster>>

const State = z.object({ state: z.string(), trace: z.string().optional() })
const Statuses = z.record(
  z.string(),
  z.object({ status: z.object({ connector: State, tasks: z.array(State) }) }),
)
const QueryList = z.array(
  z.object({
    queryDescriptions: z.array(
      z.object({ id: z.string(), queryErrors: z.array(z.object({ errorMessage: z.string() })) }),
    ),
  }),
)

/** `partitionCount` is the broker's default, so it applies to the captured topics. */
export async function openPipelineCluster(partitionCount: number) {
  const folder = createTemporaryFolder()
  const start = () =>
    startTestCluster({
      brokers: 1,
      dataDir: path.join(folder, 'data'),
      schemaRegistry: true,
      connect: true,
      ksql: true,
      configs: { 'num.partitions': partitionCount },
    })
  let cluster = await start()
  /** Fails the test if the command fails. */
  const loupe = async (...args: string[]) => {
    const { bootstrap, schemaRegistry = '', connect = '', ksql = '' } = cluster
    const service = args[0] === 'ksql' ? ['--ksql-url', ksql] : ['--connect-url', connect]
    const address = ['--bootstrap', bootstrap, '--schema-registry', schemaRegistry, ...service]
    const { exitCode, stderr } = await runInProcess([...args, ...address, '--yes'])
    expect(exitCode, stderr).toBe(0)
  }
  return {
    folder,
    loupe,
    current: () => cluster,
    createConnector: async (name: string, config: Config) => {
      const file = path.join(folder, `${name}.json`)
      fs.writeFileSync(file, JSON.stringify({ name, config }))
      await loupe('connectors', 'create', file)
    },
    /** Returns why tasks and queries have failed. */
    readFailures: async (connectUrl = cluster.connect ?? '') => {
      const statuses = Statuses.parse((await callConnect(connectUrl, 'GET /connectors?expand=status')).body)
      const { body } = await callConnect(cluster.ksql ?? '', 'POST /ksql', { ksql: 'SHOW QUERIES EXTENDED;' })
      return [
        ...Object.entries(statuses).flatMap(([name, { status }]) =>
          [status.connector, ...status.tasks].flatMap(({ state, trace = '' }) =>
            state === 'FAILED' ? `${name}: ${trace.replaceAll(/\n\tat .*/g, '')}` : [],
          ),
        ),
        ...QueryList.parse(body).flatMap(({ queryDescriptions }) =>
          queryDescriptions.flatMap(({ id, queryErrors }) =>
            queryErrors.map((each) => `${id}: ${each.errorMessage}`),
          ),
        ),
      ]
    },
    restart: async () => {
      await cluster.stop()
      cluster = await start()
    },
    stop: () => cluster.stop(),
  }
}
