/** One app, asked in the test's own process as the window, the command and an assistant ask it. */
import { type Caveat, Caveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import { openBackend } from '../cli/connection/backend.ts'
import { runTool } from '../cli/mcp/run-tool.ts'
import { ScratchClusters } from '../cli/mcp/scratch-clusters.ts'
import { TOOLS } from '../cli/mcp/server.ts'
import { createCommandFixture } from './command-fixture.ts'
import { runInProcess } from './run-in-process.ts'

export type Surfaces = Awaited<ReturnType<typeof startSurfaces>>

export type Json = ReturnType<typeof JSON.parse>

interface Reply {
  readonly json: Json
  readonly caveats: readonly Caveat[]
}

export async function startSurfaces(resources: AsyncDisposableStack, sampleIntervalMs?: number) {
  const { signal } = new AbortController()
  const fixture = resources.adopt(createCommandFixture(), (each) => each.remove())
  const { dataDirectory } = fixture
  const app = resources.adopt(await fixture.startApp(undefined, sampleIntervalMs), (each) => each.dispose())
  const backend = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
    await each.close()
  })
  return {
    dataDirectory,
    client: backend.client,
    /** Returns its bootstrap servers. */
    startLocalCluster: async () => {
      await app.startLocalCluster()
      return (
        (await backend.client.connections.list({})).find(({ kind }) => kind === 'local')?.bootstrapServers ??
        ''
      )
    },
    allowAssistants: async (id: ConnectionId, access: 'read' | 'change' = 'read') => {
      const { assistantAccess } = await backend.client.settings.get({})
      await app.services.settings.update(
        { assistantAccess: { ...assistantAccess, [id]: access } },
        { signal },
      )
    },
    /** Rejects if the command prints no result. */
    command: async (id: ConnectionId, args: readonly string[]): Promise<Reply> => {
      const flags = ['--format', 'json', '--connection', id, '--data-dir', dataDirectory]
      const { exitCode, stdout, stderr, caveats } = await runInProcess([...args, ...flags])
      if (exitCode !== 0 && stdout === '' && caveats.length === 0) throw new AppError('internal', stderr)
      return {
        json: JSON.parse(args[0] === 'consume' ? `[${stdout.trim().split('\n').join()}]` : stdout),
        caveats,
      }
    },
    tool: async (id: ConnectionId, name: string, input: object = {}): Promise<Reply> => {
      const tool = TOOLS.find((each) => each.name === name)
      if (tool === undefined) throw new AppError('not-found', `There is no tool ${name}.`)
      const context = { backend, clusters: new ScratchClusters(), signal }
      const result = await runTool(tool, tool.input.parse({ connection: id, ...input }), context)
      return { json: result, caveats: Caveats.parse(Reflect.get(result, 'caveats') ?? []) }
    },
  }
}

export async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const list: Item[] = []
  for await (const item of items) list.push(item)
  return list
}
