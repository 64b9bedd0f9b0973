/**
 * Compares filters, SQL and an assistant's tools, masked and unmasked, with a full read by confluent-kafka. Each answer must be
 * equal, unless the question names the refusal that it gets.
 */
import fs from 'node:fs'
import path from 'node:path'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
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

/** Writes the batches, and then reads the topics of `formats`. */
function runPeer(input: { batches: readonly unknown[]; formats: Record<string, string> }) {
  const file = path.join(folder, 'peer.json')
  fs.writeFileSync(file, JSON.stringify(input))
  const script = path.join(import.meta.dirname, 'answers/peer.py')
  return runPython(['-W', 'ignore', script, cluster.bootstrap, registryCluster.schemaRegistry ?? '', file])
}

function check(question: Question, answer: Answer, isMasked: boolean): void {
  const { rows, refusal, isHidden, ...asked } = question
  const label = `${answer.surface}${isMasked ? ', masked' : ''}: ${JSON.stringify(asked)} ${answer.remark}`
  if (refusal !== undefined && (isMasked || !isHidden)) {
    expect.soft(answer.rows, label).toBeNull()
    expect.soft(answer.remark, label).toMatch(refusal)
  } else if (isMasked && isHidden && answer.surface === 'assistant') {
    expect.soft(answer.gaps, label).toEqual(['masked'])
    expect.soft(rows, label).toEqual(expect.arrayContaining([...(answer.rows ?? ['an error'])]))
  } else expect.soft([answer.rows?.toSorted(), answer.gaps], label).toEqual([rows.toSorted(), []])
}

/**
 * The command and the assistant take turns. They swap from one topic to the next and with the masking, so both answer each
 * question masked and unmasked, and both ask it of each format.
 */
async function ask(questionsByTopic: readonly (readonly Question[])[], isMasked: boolean) {
  await app.services.settings.update({ isMasking: isMasked, masksForAssistants: isMasked }, CALL_CONTEXT)
  for (const [topicIndex, questions] of questionsByTopic.entries())
    for (const [index, question] of questions.entries()) {
      const isCommand = (topicIndex + index + Number(isMasked)) % 2 === 0
      check(
        question,
        await (isCommand ? askCommand(question, app) : askAssistant(question, assistant)),
        isMasked,
      )
    }
}

it.for(listSeeds(1))(
  'gives the answer of a full read, or the expected refusal, with seed %i',
  { ...REQUIRES_PYTHON, timeout: scaleTimeout(300_000) },
  async (seed) => {
    const topics = generateTopics(seed)
    const formats = Object.fromEntries(topics.map(({ topic, format }) => [topic, format]))
    const listBatches = (phase: Phase) => topics.flatMap(({ batches }) => batches[phase])
    const writeAndRead = async (phase: Phase) => {
      const output = await runPeer({ batches: listBatches(phase), formats })
      return Object.entries<Sale[]>(JSON.parse(output)).map(([topic, sales]) => ({ topic, sales }))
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
    expect(await runPeer({ batches: listBatches('kept'), formats: {} })).toBe('{}\n')
    await copyDisk(dataDir, backupDir)
    const tables = await writeAndRead('lost')
    const questions = tables.map((table, index) => {
      // The last sale before midnight has arrived late.
      const sale =
        table.sales.toSorted((a, b) => b.id - a.id).find(({ timestampMs }) => timestampMs < MIDNIGHT_MS) ??
        expect.unreachable()
      return [...listSearches(table, sale), ...listStatements(table, sale, tables.at(index - 1) ?? table)]
    })
    for (const isMasked of [true, false]) await ask(questions, isMasked)
    await copyDisk(backupDir, dataDir)
    const totals = (await writeAndRead('later')).map((table) => [askTotal(table)])
    for (const isMasked of [false, true]) await ask(totals, isMasked)
  },
)
