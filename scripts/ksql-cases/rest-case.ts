/** Runs one case of the folder `rest/` over HTTP, on a cluster. */

import { type JsonNode, parseJsonNode } from '../../broker/data/json/json-node.ts'
import { isCatalogStatement, KsqlEngine, MemoryCluster } from '../../broker/ecosystem/ksql/engine/index.ts'
import { parseStatement } from '../../broker/ecosystem/ksql/language/parse-statement.ts'
import { createTopics, findTopics } from './case-topics.ts'
import { findOutputDifference } from './check-outputs.ts'
import { actualOfJson, matches } from './compare-values.ts'
import { type CaseRun, fieldOf, itemsOf, numberOf, textOf, toJsonText } from './read-cases.ts'
import { encodeRecord, type RawRecord } from './record-codec.ts'
import type { RestBench, RestSetUp } from './rest-bench.ts'
import { codecContextOf } from './run-query-case.ts'

const TIMEOUT_MS = 20_000
/** The cases assume these. The last one makes pull queries wait for the inputs. */
const SETTINGS = {
  'auto.offset.reset': 'earliest',
  'cache.max.bytes.buffering': '0',
  'commit.interval.ms': '20',
  'loupe.pull.catch.up.ms': '15000',
}

/** Returns why the run failed, or null if it passed. */
export async function runRestCase(run: CaseRun, bench: RestBench): Promise<string | null> {
  const topics = await findTopics(run)
  // An engine in memory tells which format each topic has.
  const cluster = new MemoryCluster()
  const engine = new KsqlEngine(cluster)
  await createTopics(cluster, topics)
  const declare = async (sql: string) => {
    const { statement, text } = parseStatement(sql)
    if (isCatalogStatement(statement)) await engine.execute({ statement, text }, run.properties)
  }
  for (const sql of run.statements) await declare(sql).catch(() => {}) // the server refuses it too
  const setUp = await bench.open(topics)
  try {
    return await exchange(run, setUp, (topic) =>
      codecContextOf(run, topic, { catalog: engine.catalog, registry: setUp.registry }),
    )
  } finally {
    await setUp.close()
  }
}

async function exchange(
  run: CaseRun,
  { url, client }: RestSetUp,
  contextOf: (topic: string) => ReturnType<typeof codecContextOf>,
): Promise<string | null> {
  const post = (route: string, ksql: string) =>
    fetch(url + route, {
      method: 'POST',
      body: JSON.stringify({ ksql, streamsProperties: { ...SETTINGS, ...run.properties } }),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
  const produce = async () => {
    const producer = client.producer({ lingerMs: 0 })
    for (const input of run.inputs) await producer.send(await encodeRecord(input, contextOf(input.topic)))
  }
  const expectedError = fieldOf(run.test, 'expectedError')
  const judgeRefusal = async (response: Response) =>
    expectedError !== null &&
    response.status === (numberOf(expectedError, 'status') ?? response.status) &&
    response.status < 500
      ? null
      : `refused with ${response.status}: ${await response.text()}`
  const firstQuery = run.statements.findIndex((sql) => /^\s*SELECT/i.test(sql))
  const statementCount = firstQuery < 0 ? run.statements.length : firstQuery
  const answer = await post('/ksql', run.statements.slice(0, statementCount).join('\n'))
  if (!answer.ok) return judgeRefusal(answer)
  const actual: JsonNode[][] = (await readItems(answer)).map((entity) => [entity])
  const waitsForQuery = textOf(fieldOf(run.test, 'inputConditions'), 'waitForActivePushQuery') === 'true'
  if (!waitsForQuery) await produce()
  for (const [index, sql] of run.statements.slice(statementCount).entries()) {
    const response = await post('/query', sql)
    if (!response.ok) return judgeRefusal(response)
    if (waitsForQuery && index === 0) await produce()
    actual.push(await readItems(response))
  }
  if (expectedError !== null) return 'nothing failed'
  const responses = itemsOf(run.test, 'responses').filter(
    (response) => fieldOf(response, 'queryProto') === null,
  )
  for (const [index, response] of responses.entries()) {
    const admin = fieldOf(response, 'admin')
    const expected = admin === null ? itemsOf(response, 'query') : [admin]
    if (!haveSameItems(expected, actual[index] ?? []))
      return `response ${index + 1}: expected ${expected.map(toJsonText).join()}, but found ${actual[index]?.map(toJsonText).join()}`
  }
  for (const topic of new Set(run.outputs.map((record) => record.topic))) {
    const records: RawRecord[] = []
    const reader = client.compactedTopicReader({
      topic,
      isFollowing: false,
      onRecord: ({ key, value, timestampMs, headers }) =>
        records.push({
          topic,
          key: key && Buffer.from(key),
          value: value && Buffer.from(value),
          timestampMs: Number(timestampMs),
          headers,
        }),
    })
    const expectedCount = run.outputs.filter((record) => record.topic === topic).length
    const deadlineMs = performance.now() + TIMEOUT_MS
    do await reader.catchUp()
    while (records.length < expectedCount && performance.now() < deadlineMs)
    const difference = await findOutputDifference(
      run,
      records.toSorted((a, b) => a.timestampMs - b.timestampMs),
      contextOf(topic),
    )
    if (difference !== null) return difference
  }
  return null
}

async function readItems(response: Response): Promise<JsonNode[]> {
  const node = parseJsonNode(await response.text())
  return node.kind === 'array' ? [...node.items] : []
}

/** The order does not count. */
function haveSameItems(expected: readonly JsonNode[], actual: readonly JsonNode[]): boolean {
  const unmatched = [...actual]
  return (
    expected.length === actual.length &&
    expected.every((item) => {
      const index = unmatched.findIndex((other) => hasFields(item, other))
      return index >= 0 && unmatched.splice(index, 1).length === 1
    })
  )
}

/** Compares only the fields that the case gives. */
function hasFields(expected: JsonNode, actual: JsonNode | null): boolean {
  if (expected.kind !== 'object')
    return (
      matches(expected, actual && actualOfJson(actual, true)) ||
      matches(expected, actual && actualOfJson(actual, false))
    )
  return expected.entries.every(({ key, value }) => {
    const [name = '', rule] = key.split('|')
    return rule === 'starts_with'
      ? textOf(actual, name)?.startsWith(textOf(value) ?? '')
      : hasFields(value, fieldOf(actual, name))
  })
}
