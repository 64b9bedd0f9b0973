/**
 * The layers of the source, and what each may import (ADR 46). `import-rules.test.ts` applies the table to the repository.
 * Third-party dependency checkers do not support TypeScript 7, so this project parses the imports itself (`import-graph.ts`).
 */
import { assert } from '#broker/base/assert'
import type { Import } from './import-graph.ts'

/** Every layer above these may use them, and so may the UI. */
const PURE = 'base model data'
const BELOW_SERVER = `${PURE} protocol security system client node`
const BELOW_ENGINES = `${BELOW_SERVER} io ecosystem server contract logic store runtime`
const BELOW_WIRING = `${BELOW_ENGINES} launch engines platform host`

/**
 * Each folder, with the folders that its files may import. A name stands for the folder whose path ends with it, and for
 * all that lies below that folder. The row with the longest path applies to a file, and `*` gives each subfolder a row of its own.
 * `io` stands for Node's modules of `IO_MODULE`, `node` for its other modules, and `package:electron` for Electron.
 */
const LAYERS: Readonly<Record<string, string>> = {
  'broker/base': '',
  'broker/model': 'base',
  'broker/protocol': 'base model node',
  'broker/data': 'base model protocol node',
  'broker/security': `${PURE} protocol node`,
  'broker/system': 'base model security node io',
  'broker/client': `${PURE} protocol security system node`,

  // A folder of the server that has no row can import no other folder of the server.
  'broker/server/*': BELOW_SERVER,
  'broker/server': 'server',
  'broker/server/metrics': 'base',
  'broker/server/raft': 'base',
  'broker/server/config': 'base model protocol',
  'broker/server/quota': 'base protocol',
  'broker/server/metadata': 'base model protocol config',
  'broker/server/telemetry': 'base protocol config',
  'broker/server/net': 'base protocol client metrics',
  'broker/server/log': 'base model protocol system node config metrics',
  'broker/server/controller': 'base model protocol security config metrics quota metadata net log raft',
  'broker/server/replication': 'base protocol client config metrics quota metadata log',
  'broker/server/coordinator': 'base protocol metrics replication',
  'broker/server/transaction': 'base protocol metrics metadata net log replication coordinator',
  'broker/server/share': 'base protocol config metadata net log replication coordinator',
  'broker/server/group': 'base model protocol config metrics metadata replication coordinator share',
  'broker/server/handlers':
    'base model protocol security config metrics quota metadata telemetry net log controller replication transaction share group',
  'broker/server/applications': `${BELOW_SERVER} config metadata net replication handlers`,
  // The supervisor reaches the nodes only through control messages, because they run in other threads.
  'broker/server/cluster': `${PURE} system node io`,
  'broker/server/loupe-file': `${BELOW_SERVER} io config replication server/cluster`,
  'broker/server/node': `${BELOW_SERVER} io server`,

  // These parts reach the brokers over TCP, like any client.
  'broker/ecosystem': BELOW_SERVER,
  'broker/ecosystem/*': `${BELOW_SERVER} ecosystem/.`,
  'broker/ecosystem/connect': `${BELOW_SERVER} ecosystem/. io`,
  'broker/ecosystem/ksql': `${BELOW_SERVER} ecosystem/. io streams`,
  'broker/launch': `${BELOW_SERVER} io server ecosystem`,
  broker: 'broker node',

  contract: PURE,
  'electron/logic': `${PURE} contract`,
  'electron/platform': `${PURE} system node io contract logic package:electron`,
  'electron/host': 'base system node io contract package:electron',
  'electron/store': `${BELOW_SERVER} io server contract platform`,
  'electron/runtime': `${PURE} system node io contract host`,

  'electron/engines/cluster': BELOW_ENGINES,
  'electron/engines/mask': BELOW_ENGINES,
  'electron/engines/change': `${BELOW_ENGINES} engines/cluster`,
  'electron/engines/project': `${BELOW_ENGINES} engines/cluster launch`,
  'electron/engines/decode': `${BELOW_ENGINES} engines/cluster`,
  'electron/engines/read': `${BELOW_ENGINES} engines/cluster decode mask`,
  'electron/engines/write': `${BELOW_ENGINES} engines/cluster decode`,
  'electron/engines/copy': `${BELOW_ENGINES} engines/cluster decode mask read write`,
  'electron/engines/sql': `${BELOW_ENGINES} engines/cluster decode mask read write`,
  'electron/engines/config-files': `${BELOW_ENGINES} engines/cluster decode read change project launch`,

  // A service receives the other services that it calls as arguments.
  'electron/services/*': BELOW_WIRING,
  'electron/wiring': `${BELOW_WIRING} electron/services flags connection resources`,

  // The command and MCP collect input and show results. They leave every decision to a service, and use an engine only for
  // the files and the input that the command alone has.
  'electron/cli': `${PURE} system node io ecosystem launch contract logic platform host store runtime engines/copy config-files wiring cli flags control launcher`,
  'electron/cli/connection': `${BELOW_WIRING} electron/services wiring cli flags`,
  'electron/flags': `${BELOW_WIRING} cli`,
  'electron/control': `${BELOW_WIRING} wiring cli flags standalone launcher`,
  'electron/standalone': `${BELOW_WIRING} electron/services wiring cli flags control resources`,
  'electron/launcher': 'node io logic platform flags',
  'electron/window': 'base node io contract logic platform host services/system flags package:electron',
  electron: 'broker node contract electron package:electron',
  resources: `${BELOW_SERVER} io launch contract logic store`,

  // The compiler rejects a module of Node that the UI reaches through one of these.
  'renderer/lib': PURE,
  'renderer/ui': `${PURE} lib`,
  'renderer/navigation': `${PURE} lib ui`,
  'renderer/bridge': `${PURE} contract logic lib ui`,
  'renderer/domain': `${PURE} contract logic lib ui navigation bridge`,
  // Features share code through domain/, and link to each other through navigation/routes.ts.
  'renderer/features/*': `${PURE} ksql/language contract logic lib ui navigation bridge domain`,
  renderer: `${PURE} contract logic renderer`,
}

/** The folders that a name can stand for, with the shortest path first. */
const FOLDERS = [
  ...Object.keys(LAYERS).map((folder) => folder.replace('/*', '')),
  'broker/ecosystem/streams',
  'broker/ecosystem/ksql/language',
  'electron/engines',
  'electron/services/system',
].toSorted((a, b) => a.split('/').length - b.split('/').length)

const IO_MODULE =
  /^node:(net|tls|fs|dgram|http|https|http2|timers|worker_threads|child_process|perf_hooks)(\/|$)/

/** Code outside such a folder imports only its entry points. */
const CLOSED_FOLDER = /^(broker\/ecosystem\/[^/]+|broker\/(?!ecosystem\/)[^/]+|electron\/engines\/[^/]+)\//
const ENTRY_POINT = /\/(index|server)[.]ts$|^broker\/protocol\/generated\//

/** The released API names its exports by their files, so that it includes no other declarations. */
const LIBRARY_FILE = /^broker\/[^/]+$/

const TEST_CODE = /[.](test|spec)[.]tsx?$|\/testing\/|^(e2e|bench|scripts\/test-runner)\//

/** Returns one message for each import that the table forbids. Tests may import anything, and scripts anything but tests. */
export function findViolations(edges: readonly Import[]): string[] {
  return edges.flatMap((edge) => {
    const reason = TEST_CODE.test(edge.from) ? null : findReason(edge)
    return reason === null ? [] : [`${edge.from} imports ${edge.to}: ${reason}`]
  })
}

function findReason({ from, to, isDynamic }: Import): string | null {
  if (TEST_CODE.test(to))
    return from.startsWith('scripts/') && !to.includes('/testing/') ? null : 'it is test code'
  const layer = findLayer(from)
  if (layer === null) return null
  const isAllowed = layer.folder === findLayer(to)?.folder || layer.uses.some((name) => isPartOf(to, name))
  if (!isAllowed && (!to.startsWith('package:') || to === 'package:electron'))
    return `${layer.folder} may import only: ${layer.uses.join(' ')}`
  const closedFolder = CLOSED_FOLDER.exec(to)?.[0]
  // A dynamic import names a file, so that it loads no more than that file needs.
  if (closedFolder === undefined || from.startsWith(closedFolder) || isDynamic || LIBRARY_FILE.test(from))
    return null
  return ENTRY_POINT.test(to) ? null : `import the entry point of ${closedFolder}`
}

function findLayer(file: string): { readonly folder: string; readonly uses: readonly string[] } | null {
  const segments = file.split('/').slice(0, -1)
  for (; segments.length > 0; segments.pop()) {
    const uses = LAYERS[segments.join('/')] ?? LAYERS[segments.with(-1, '*').join('/')]
    if (uses !== undefined) return { folder: segments.join('/'), uses: uses.split(' ').filter(Boolean) }
  }
  return null
}

/** A name that ends with `/.` stands only for the files directly in its folder. */
function isPartOf(target: string, name: string): boolean {
  if (target.startsWith('node:')) return name === (IO_MODULE.test(target) ? 'io' : 'node')
  if (target.startsWith('package:') || name.startsWith('package:')) return name === target
  if (name === 'node' || name === 'io') return false
  if (name.endsWith('/.')) return target.split('/').at(-2) === name.slice(0, -2)
  return target.startsWith(`${findFolder(name)}/`)
}

function findFolder(name: string): string {
  const folder = FOLDERS.find((each) => `/${each}`.endsWith(`/${name}`))
  assert(folder !== undefined, 'the table names a folder that it has', { name })
  return folder
}
