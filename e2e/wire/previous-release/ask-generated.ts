/** Gives a release the generated command lines and calls, and reads the records and files that they have written. */
import fs from 'node:fs'
import path from 'node:path'
import Papa from 'papaparse'
import { SeededRandom } from '#broker/base/random'
import { pickSeed } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import {
  type Answer,
  AUTHORIZER_FLAGS,
  run,
  withAssistant,
  withCluster,
  writeHashKey,
} from './ask-release.ts'
import { drawCalls } from './draw-calls.ts'
import { drawCommands, FILES, INPUT } from './draw-commands.ts'
import { connectTo, fillCluster } from './fill-cluster.ts'
import { parseExactJson } from './parse-exact-json.ts'

const COMMANDS = drawCommands(new SeededRandom(pickSeed()))
const CALLS = drawCalls(new SeededRandom(pickSeed()))
const START_OF_RUN_MS = Date.now()

export function askCommands(folder: string): Promise<Map<string, Answer>> {
  return withCluster(
    folder,
    async (cluster) => {
      const { script, home, env, bootstrap, schemaRegistry } = cluster
      await fillCluster(cluster)
      writeHashKey(home)
      const cwd = createTemporaryFolder()
      for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(path.join(cwd, name), text)
      const connection = ['--bootstrap', bootstrap, '--schema-registry', schemaRegistry]
      const answers = new Map<string, Answer>()
      for (const [index, args] of COMMANDS.entries()) {
        const { status, stdout } = await run([script, ...args, ...connection], { env, cwd, input: INPUT })
        const output = stdout
          .replaceAll(new RegExp(`\\b${bootstrap.split(':')[1]}\\b`, 'g'), '10000')
          .replaceAll(cwd, '')
          .replace(/^TOPIC-ID .*/m, 'TOPIC-ID')
        answers.set(`${index}: loupe ${args.join(' ')}`, { status, json: parseOutput(output, args) })
      }
      for (const name of fs.readdirSync(cwd))
        answers.set(`the file ${name}`, { status: 0, json: fs.readFileSync(path.join(cwd, name), 'utf8') })
      return new Map([...answers, ...(await readTopics(bootstrap))])
    },
    AUTHORIZER_FLAGS,
  )
}

export function askCalls(folder: string): Promise<Map<string, Answer>> {
  return withAssistant(folder, async (call, cluster) => {
    await fillCluster(cluster)
    const answers = new Map<string, Answer>()
    for (const [index, [name, input]] of CALLS.entries())
      answers.set(`${index}: ${name} ${JSON.stringify(input)}`, await call(name, input))
    return new Map([...answers, ...(await readTopics(cluster.bootstrap))])
  })
}

/** A row is an object by position, so that a later version may append columns. */
function parseOutput(output: string, args: readonly string[]): unknown {
  const toRow = (cells: readonly string[]) => Object.fromEntries(cells.entries())
  if (output === '') return null
  if (args.includes('--format=csv')) return Papa.parse<string[]>(output, { delimiter: ',' }).data.map(toRow)
  if (args.some((word) => /^--(format=(raw|bytes)$|print=)/.test(word))) return output
  if (!args.includes('--format=json') || !/^[[{]/.test(output))
    return output.split('\n').map((line) => toRow(line.split(/ {2,}/)))
  return parseExactJson(output)
}

/** Chance places a record without a key, and a copy reads its partitions at once. So only the records of a key have an order. */
async function readTopics(bootstrap: string): Promise<[string, Answer][]> {
  const client = connectTo(bootstrap)
  const consumer = client.consumer()
  const show = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString('latin1')
  try {
    const topics = [...(await client.metadata()).topics.values()].filter(({ name }) => !name.startsWith('_'))
    const places = topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partition }) => ({ topic: name, partition, offset: 'earliest' as const })),
    )
    const rows: { topic: string; place: string; content: string }[] = []
    consumer.assign(places)
    const signal = AbortSignal.timeout(scaleTimeout(60_000))
    while (places.some(({ topic, partition }) => consumer.lag(topic, partition) !== 0))
      for (const record of await consumer.poll({ maxWaitMs: 20, signal })) {
        const { topic, partition, key, value, headers, timestampMs } = record
        const content = JSON.stringify([
          show(value),
          headers.map((header) => [header.key, show(header.value)]),
          timestampMs < START_OF_RUN_MS ? timestampMs : 'now',
        ])
        rows.push({ topic, place: key === null ? content : `${show(key)} in ${partition}`, content })
      }
    rows.sort((a, b) => a.place.localeCompare(b.place))
    return topics.map(({ name }) => {
      const json = rows
        .filter(({ topic }) => topic === name)
        .map(({ place, content }) => `${place}: ${content}`)
      return [`the records of ${name}`, { status: 0, json }]
    })
  } finally {
    await consumer.close()
    await client.close()
  }
}
