/** The ways through the `loupe` command and its tools for assistants. */
import fs from 'node:fs'
import path from 'node:path'
import { ExportFormat } from '#contract/kafka/messages'
import { openBackend } from '../../../electron/cli/connection/backend.ts'
import { formatResult } from '../../../electron/cli/mcp/limit-result.ts'
import { ScratchClusters } from '../../../electron/cli/mcp/scratch-clusters.ts'
import { TOOLS } from '../../../electron/cli/mcp/server.ts'
import { runInProcess } from '../../../electron/testing/run-in-process.ts'
import { CALL_CONTEXT } from '../../../electron/testing/sql-fixture.ts'
import { refuse, type Trip, type Way } from './trip.ts'

export const COMMAND_WAYS: readonly Way[] = [
  {
    name: 'copy',
    covers: ['command copy'],
    sameness: 'bytes',
    takesAllAtOnce: true,
    move: (trip) => runLoupe(trip, ['copy', trip.source, trip.target, '--yes']),
  },
  {
    name: 'consume as JSON and import',
    covers: ['command consume', 'command import'],
    sameness: 'bytes',
    takesAllAtOnce: true,
    move: async (trip) => {
      const { stdout } = await runLoupe(trip, ['consume', trip.source, '--format', 'json'])
      fs.writeFileSync(path.join(trip.app.dataDirectory, trip.source), stdout)
      await runLoupe(trip, ['import', trip.source, trip.target, '--yes'])
    },
  },
  ...ExportFormat.options.map((format) => exportWay(format)),
  exportWay('csv', ['--spreadsheet']),
  {
    name: 'consume and produce',
    covers: ['command produce'],
    sameness: 'bytes',
    takes: ({ kind }) => kind !== 'keys' && kind !== 'number',
    refuses: Object.fromEntries(
      ['odd JSON', 'text', 'binary', 'JSON null', 'empty objects'].map((name) => [name, /cannot preserve/]),
    ),
    move: consumeAndProduce,
  },
  {
    name: 'get_record and produce_records',
    covers: ['tool get_record', 'tool produce_records'],
    sameness: 'bytes',
    move: copyAsAssistant,
  },
]

/** Rejects with what the command has said if it fails. */
export async function runLoupe(
  { app, cluster }: Pick<Trip, 'app' | 'cluster'>,
  args: readonly string[],
  input = '',
) {
  const address = ['-b', cluster.bootstrap, '--schema-registry', cluster.schemaRegistry ?? '']
  const surroundings = { input, cwd: app.dataDirectory, env: { LOUPE_HOME: app.dataDirectory } }
  const result = await runInProcess([...args, ...address], surroundings)
  return result.exitCode === 0 ? result : refuse(result.stderr)
}

function exportWay(format: ExportFormat, flags: readonly string[] = []): Way {
  return {
    name: ['export as', format, ...flags, 'and import'].join(' '),
    covers: ['command export-records'],
    sameness: 'bytes',
    takesAllAtOnce: true,
    move: async (trip) => {
      const file = `${trip.source}.${format}`
      await runLoupe(trip, ['export-records', trip.source, file, ...flags])
      await runLoupe(trip, ['import', file, trip.target, '--yes'])
    },
  }
}

async function consumeAndProduce(trip: Trip) {
  // Lines have no place for the tombstone that starts most samples. Other samples check the warning about it.
  const skipsFirst = trip.items[0]?.value === null
  if (skipsFirst) await trip.app.produce(trip.target, [{ value: null }])
  const { stdout, stderr } = await runLoupe(trip, [
    'consume',
    trip.source,
    '--format',
    'raw',
    '--from',
    skipsFirst ? '1' : '0',
  ])
  // Such an `Any` is reported, and printed in a form that keeps its bytes.
  if (stderr !== '' && !/An Any of the type “Unknown” has no schema/.test(stderr)) refuse(stderr)
  await runLoupe(trip, ['produce', trip.target, '--yes'], stdout)
}

async function copyAsAssistant({ app, cluster, source, target, items }: Trip) {
  const clusters = new (class extends ScratchClusters {
    override find = () => cluster
  })()
  const backend = await openBackend(app.dataDirectory, 'save')
  const call = async (name: string, input: object) => {
    const tool = TOOLS.find((each) => each.name === name) ?? refuse(`There is no tool ${name}.`)
    return JSON.parse(
      formatResult(
        await tool.run(tool.input.parse({ connection: 'scratch', ...input }), {
          backend,
          clusters,
          ...CALL_CONTEXT,
        }),
      ),
    )
  }
  try {
    const records = []
    for (const offset of items.keys()) {
      const { key, value, headers, binaryParts } = await call('get_record', {
        topic: source,
        partition: 0,
        offset,
      })
      records.push({ key, value, headers, binaryParts })
    }
    await call('produce_records', { topic: target, records })
  } finally {
    await backend.close()
  }
}
