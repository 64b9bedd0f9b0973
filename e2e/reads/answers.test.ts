/**
 * Compares filters, SQL and an assistant's tools, masked and unmasked, with a full read by confluent-kafka. Each answer must be
 * equal, or an error without a result. A masked search may instead say that it is incomplete.
 */
import fs from 'node:fs'
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { addTopic } from '../../electron/testing/changes-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { PYTHON, REQUIRES_PYTHON, runPython } from '../clients/external-clients.ts'
import { askTotal, listSearches, listStatements, type Question, type Sale } from './answers/questions.ts'
import { generateTopics, MIDNIGHT_MS, type Phase } from './answers/scenario.ts'
import { type Answer, askAssistant, askCommand } from './answers/surfaces.ts'

const MAX_REFUSED_SHARE = 0.02
const TOPIC_CONFIGS = {
  'retention.ms': '-1',
  'message.timestamp.after.max.ms': String(Number.MAX_SAFE_INTEGER),
}

const folder = createTemporaryFolder()
const dataDir = path.join(folder, 'cluster')
const backupDir = path.join(folder, 'backup')
const assistant = new Client({ name: 'test', version: '1' })
let cluster: RunningCluster
/** The registry is not restored, and keeps its address. */
let registryCluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  if (PYTHON === '') return
  registryCluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  cluster = await startTestCluster({ brokers: 1, dataDir })
  app = await openSqlFixture({ ...cluster, schemaRegistry: registryCluster.schemaRegistry })
  await app.openCommandEndpoint()
  await app.services.settings.update({ assistantAccess: { [app.connectionId]: 'read' } }, CALL_CONTEXT)
  const args = [commandScript('loupe'), 'mcp', '--data-dir', app.dataDirectory]
  await assistant.connect(new StdioClientTransport({ command: process.execPath, args }))
})
afterAll(async () => {
  if (PYTHON === '') return
  await assistant.close()
  await app.close()
  await Promise.all([cluster.stop(), registryCluster.stop()])
})

/** Replaces a copy of the cluster's disk while the cluster is stopped. The app keeps running. */
async function copyDisk(from: string, to: string) {
  await cluster.stop()
  fs.rmSync(to, { recursive: true, force: true })
  fs.cpSync(from, to, { recursive: true })
  cluster = await startTestCluster({ brokers: 1, dataDir, port: Number(cluster.bootstrap.split(':')[1]) })
  await expect
    .poll(() => app.services.topics.list({ connectionId: app.connectionId }, CALL_CONTEXT), {
      timeout: WAIT_TIMEOUT_MS,
    })
    .toBeDefined()
}

function runPeer(step: 'write' | 'read', input: unknown) {
  const file = path.join(folder, 'peer.json')
  fs.writeFileSync(file, JSON.stringify(input))
  const script = path.join(import.meta.dirname, 'answers/peer.py')
  return runPython([
    '-W',
    'ignore',
    script,
    cluster.bootstrap,
    registryCluster.schemaRegistry ?? '',
    step,
    file,
  ])
}

function judge(question: Question, { rows, isComplete }: Answer, isMasked: boolean) {
  if (rows === null) return 'refused'
  if (isMasked && !isComplete && 'filters' in question)
    return rows.every((row) => question.rows.includes(row)) ? 'refused' : 'wrong'
  return rows.toSorted().join(' ') === question.rows.toSorted().join(' ') ? 'equal' : 'wrong'
}

it.for(listSeeds(IS_FULL_RUN ? 5 : 1))(
  'gives the answer of a full read, or none, with seed %i',
  { ...REQUIRES_PYTHON, timeout: scaleTimeout(300_000) },
  async (seed, { annotate }) => {
    const topics = generateTopics(seed)
    const write = async (phase: Phase) =>
      expect(
        await runPeer(
          'write',
          topics.flatMap(({ batches }) => batches[phase]),
        ),
      ).toBe('')
    const readTables = async () => {
      const output = await runPeer(
        'read',
        Object.fromEntries(topics.map(({ topic, format }) => [topic, format])),
      )
      return Object.entries<Sale[]>(JSON.parse(output)).map(([topic, sales]) => ({ topic, sales }))
    }
    const outcomes: { verdict: string; isOrdinary: boolean; text: string }[] = []
    const ask = async (questions: readonly Question[], isMasked: boolean) => {
      await app.services.settings.update({ isMasking: isMasked, masksForAssistants: isMasked }, CALL_CONTEXT)
      for (const question of questions) {
        const { rows, mayRefuse, ...asked } = question
        const answers = {
          command: await askCommand(question, app.dataDirectory),
          assistant: await askAssistant(question, assistant),
        }
        for (const [surface, answer] of Object.entries(answers))
          outcomes.push({
            verdict: judge(question, answer, isMasked),
            isOrdinary: mayRefuse === undefined || (mayRefuse === 'masked' && !isMasked),
            text: `${surface}${isMasked ? ', masked' : ''}: ${JSON.stringify(asked)} is [${rows.join(' ')}], and Loupe says [${answer.rows?.join(' ') ?? ''}] ${answer.remark}`,
          })
      }
    }

    const { connectionId } = app
    for (const { topic: name, partitionCount } of topics)
      await addTopic(app.services.changes, {
        connectionId,
        name,
        partitionCount,
        replicationFactor: 1,
        configs: TOPIC_CONFIGS,
      })
    await write('kept')
    await copyDisk(dataDir, backupDir)
    await write('lost')
    const tables = await readTables()
    const questions = tables.flatMap((table, index) => {
      // The last sale before midnight has arrived late.
      const sale =
        table.sales.toSorted((a, b) => b.id - a.id).find(({ timestampMs }) => timestampMs < MIDNIGHT_MS) ??
        expect.unreachable()
      return [...listSearches(table, sale), ...listStatements(table, sale, tables.at(index - 1) ?? table)]
    })
    for (const isMasked of [true, false]) await ask(questions, isMasked)
    await copyDisk(backupDir, dataDir)
    await write('later')
    const totals = (await readTables()).map(askTotal)
    for (const isMasked of [false, true]) await ask(totals, isMasked)

    const ordinary = outcomes.filter(({ isOrdinary }) => isOrdinary)
    const refusals = ordinary.filter(({ verdict }) => verdict === 'refused').map(({ text }) => text)
    await annotate(
      `${outcomes.length} answers compared, ${refusals.length} of ${ordinary.length} ordinary ones refused`,
    )
    expect.soft(outcomes.filter(({ verdict }) => verdict === 'wrong').map(({ text }) => text)).toEqual([])
    expect(refusals.length, refusals.join('\n')).toBeLessThan(MAX_REFUSED_SHARE * ordinary.length)
  },
)
