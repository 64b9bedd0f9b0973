/**
 * The release tier: tests that guard rarely changed code at a high price. The gate leaves them out, so each suite names
 * the code that it guards. `npm run test:release -- --since main` runs the suites whose code a change touches.
 */
import type { Import } from '../checks/import-graph.ts'

export interface ReleaseSuite {
  /** These files run only in this tier. */
  readonly files?: readonly string[]
  /** The gate runs a part of each of these files, and this tier all of it (`IS_FULL_RUN`). */
  readonly fullFiles?: readonly string[]
  /** The gate runs these files in Chromium, and this tier repeats their tagged tests in Electron. */
  readonly electronFiles?: readonly string[]
  /** How the paths of the guarded code begin. The test files, and the fixtures that they import, need not be listed. */
  readonly guards: readonly string[]
}

const wire = (...names: string[]) => names.map((name) => `e2e/wire/${name}.test.ts`)
const specs = (...names: string[]) => names.map((name) => `e2e/specs/${name}.spec.ts`)
const inFolder = (folder: string, ...names: string[]) =>
  names.map((name) => `${folder}/${name}.integration.test.ts`)
const app = (...names: string[]) => inFolder('electron/integration', ...names)
const services = (...names: string[]) => names.map((name) => `electron/services/${name}/`)
const features = (...names: string[]) => names.map((name) => `renderer/features/${name}/`)

const FIXTURE_PATH = /^e2e[/]|[/]testing[/]/

const CONNECT = 'broker/ecosystem/connect'
const CONNECTORS = `${CONNECT}/connectors`
const connectors = (...names: string[]) => names.map((name) => `${CONNECTORS}/${name}/`)
const BUILD = ['scripts/build.ts', 'scripts/entries.ts', 'scripts/packaging/', 'vite.']

export const RELEASE_SUITES: Readonly<Record<string, ReleaseSuite>> = {
  windows: {
    files: wire('windows'),
    guards: [
      ...BUILD,
      'broker/server/cluster/',
      'electron/launcher/',
      'electron/platform/',
      'contract/logic/shell/powershell',
    ],
  },
  installs: {
    files: ['e2e/install/packaged/release.spec.ts'],
    fullFiles: wire('install'),
    guards: [
      ...BUILD,
      'package.json',
      'forge.config.ts',
      'scripts/bootstrap.mjs',
      'scripts/package.ts',
      'electron/platform/electron/',
      'docs/guides/test-with-loupe.md',
    ],
  },
  'linux-desktop': {
    files: ['e2e/install/packaged/linux-desktop.spec.ts', 'e2e/install/packaged/keychain.spec.ts'],
    guards: [
      'electron/platform/electron/',
      'electron/flags/app-flags.ts',
      'electron/launcher/',
      'electron/window/',
      'scripts/packaging/',
    ],
  },
  kits: {
    files: wire('commands', 'test-kits', 'long-lived-clients'),
    guards: [
      'kits/',
      'electron/control/',
      'electron/standalone/',
      'scripts/archives.ts',
      'electron/logic/shell/test-snippets.ts',
    ],
  },
  electron: {
    electronFiles: specs(
      'copy',
      'manual',
      'messages',
      'metrics',
      'offset-reset',
      'restored-state',
      'security',
      'sql',
      'streaming-sql',
    ),
    guards: ['electron/window/', 'electron/host/', 'electron/platform/electron/', 'renderer/bridge/'],
  },
  themes: {
    files: specs('dialogs'),
    fullFiles: specs('screens', 'company', 'record-views'),
    guards: ['renderer/styles/', 'renderer/ui/'],
  },
  java: {
    files: [...inFolder(`${CONNECT}/java`, 'java-plugins', 'java-worker'), ...wire('run-the-original')],
    fullFiles: specs('connect'),
    guards: [
      `${CONNECT}/java/`,
      `${CONNECT}/system/java/`,
      ...services('java-plugins'),
      ...features('connect/java'),
    ],
  },
  registries: {
    files: [
      ...app('apicurio', 'registry-clients', 'whole-schemas'),
      ...inFolder('broker/ecosystem/registry/formats/json', 'large-json-schemas'),
      ...wire('format-round-trips', 'edited-exports'),
    ],
    fullFiles: specs('schema-payloads'),
    guards: [
      'broker/ecosystem/registry/',
      'broker/client/registry/',
      'broker/data/serde/',
      ...services('shared/payloads', 'copy/files'),
    ],
  },
  kubernetes: {
    files: app('kubernetes'),
    guards: [
      'broker/system/tunnels/',
      'electron/cli/connection/kubernetes-flags.ts',
      ...services('connections/kubernetes'),
    ],
  },
  'older-kafka': {
    files: wire('older-kafka'),
    guards: ['broker/client/', ...services('brokers', 'health', 'shared/cluster', 'shared/offsets')],
  },
  networks: {
    files: wire('bad-input', 'containers', 'kerberos', 'security'),
    guards: ['broker/client/connection/', 'broker/system/ports/', 'broker/security/'],
  },
  access: {
    files: specs('my-access'),
    fullFiles: [...app('random-rights'), ...specs('connections', 'security')],
    guards: [
      ...services('access', 'connections', 'shared/rights'),
      ...features('access', 'acls', 'connections'),
    ],
  },
  compose: {
    files: inFolder('electron/engines/project', 'compose-file'),
    guards: services('shared/compose-files'),
  },
  storage: {
    files: [
      ...inFolder(CONNECTORS, 'storage-servers', 'web-and-files'),
      ...app('remote-tier'),
      ...wire('tiered-storage'),
      ...specs('tiered-storage'),
    ],
    guards: [
      'broker/server/log/remote/',
      'electron/services/local-cluster/remote-tier',
      ...connectors('file', 'http', 'storage'),
    ],
  },
  databases: {
    files: [
      ...inFolder(CONNECTORS, 'altered-tables', 'changing-copies', 'database-copies', 'database-problems'),
      ...wire('connect-kills'),
    ],
    fullFiles: wire('connect-on-java', 'repaired-pipelines'),
    guards: [
      'electron/services/recovery/check-letters.ts',
      'electron/engines/write/keys/stored-keys.ts',
      ...['checks', 'converters', 'transforms'].map((name) => `${CONNECT}/${name}/`),
      'e2e/interop/connect/pipelines/',
      ...connectors('debezium', 'jdbc', 'mysql', 'postgres'),
      `${CONNECT}/tasks/`,
    ],
  },
  'sql-pipelines': {
    files: wire('sql-pipelines/on-java'),
    fullFiles: wire('sql-pipelines/on-loupe'),
    guards: [
      'broker/ecosystem/ksql/',
      'broker/ecosystem/streams/',
      ...['checks', 'converters'].map((name) => `${CONNECT}/${name}/`),
      ...connectors('debezium', 'jdbc', 'mysql', 'postgres'),
      'e2e/interop/debezium',
    ],
  },
  mirrors: {
    files: [
      ...inFolder(`${CONNECTORS}/mirror`, 'mirror-copies'),
      ...app('mirror-service'),
      ...wire('mirror-command', 'mirror-kills'),
      ...specs('mirror'),
    ],
    guards: [
      ...connectors('mirror'),
      'electron/cli/commands/mirror.ts',
      ...services('mirror'),
      ...features('connect/mirror'),
    ],
  },
  streams: {
    files: [
      ...inFolder('broker/ecosystem/ksql', 'engine/batch-equality', 'server/notices'),
      ...inFolder('broker/ecosystem/streams/runner', 'streams-runner'),
      ...wire('streams-kills'),
      ...specs('remote-engines', 'stream-debug', 'stream-notices'),
    ],
    guards: [
      'broker/ecosystem/ksql/',
      'broker/ecosystem/streams/',
      ...services('ksql', 'stream-debug', 'shared/engines'),
      ...features('sql/debug', 'sql/streaming'),
    ],
  },
  'rest-proxy': {
    files: wire('rest-proxy-fuzzing'),
    guards: ['broker/ecosystem/rest-proxy/', 'broker/system/http/'],
  },
  brokers: {
    files: wire(
      'cluster-changes',
      'consumer-groups',
      'failover',
      'failover-clients',
      'features',
      'share-groups',
      'sleep',
      'supervisor',
    ),
    guards: ['cluster', 'controller', 'group', 'raft', 'replication', 'share'].map(
      (name) => `broker/${name}/`,
    ),
  },
  'local-clusters': {
    files: [
      ...app('experiments', 'local-clusters'),
      'e2e/projects/working-days.test.ts',
      ...inFolder('electron/services/local-cluster', 'cluster-host'),
      ...specs('bad-input', 'cluster-changes', 'failure-lab', 'faults', 'killed-broker', 'outage'),
    ],
    fullFiles: wire('project-weeks'),
    guards: [
      'electron/standalone/',
      ...services('experiments', 'local-cluster'),
      ...features('local-cluster'),
      'renderer/domain/connection/',
    ],
  },
  applications: {
    files: [
      ...app('client-mistakes'),
      ...inFolder('electron/services/audit', 'audit', 'audit-sums'),
      ...wire('survival', 'survival-proof'),
    ],
    fullFiles: specs('clients'),
    guards: [
      'broker/server/applications/',
      'electron/cli/commands/survive.ts',
      ...services('audit', 'clients'),
      ...features('clients'),
    ],
  },
  frameworks: {
    files: wire('frameworks'),
    guards: [
      'broker/server/applications/',
      'e2e/interop/frameworks/',
      'e2e/interop/go/billing/',
      'electron/control/',
    ],
  },
  'released-manual': {
    fullFiles: wire('released-manual/commands', 'released-manual/programs'),
    guards: ['electron/cli/', 'electron/control/', 'electron/flags/', 'electron/standalone/', 'kits/jvm/'],
  },
  'write-judges': {
    files: wire('write-judges'),
    guards: ['broker/data/serde/model/', ...services('producing', 'shared/payloads')],
  },
  'other-servers': {
    files: wire('other-servers'),
    fullFiles: app('managed-services'),
    guards: ['broker/client/', 'e2e/interop/go/kfake/', ...services('shared/rights')],
  },
  health: {
    files: [...specs('data-flow'), ...wire('verdicts', 'consumer-habits', 'last-night')],
    fullFiles: [
      ...specs('health'),
      ...wire('on-call'),
      'electron/services/history/verdict/simulation.test.ts',
    ],
    guards: [
      'electron/logic/health/',
      ...services('flow', 'health', 'history', 'metrics', 'offsets'),
      ...features('data-flow'),
    ],
  },
  'full-reads': {
    files: specs('full-read'),
    fullFiles: app('full-read'),
    guards: ['contract/figure.ts', 'renderer/ui/csv-export.ts', ...services('messages', 'shared/records')],
  },
  answers: {
    fullFiles: wire('answers'),
    guards: [
      'broker/data/paths/',
      'electron/logic/filter/',
      'electron/cli/mcp/record-tools.ts',
      ...services('sql'),
    ],
  },
  plans: {
    files: [
      ...app('configuration'),
      ...inFolder('electron/cli', 'config-commands'),
      ...specs('configuration', 'outcomes', 'staged-changes'),
    ],
    fullFiles: app('generated-plans', 'outcomes'),
    guards: [
      'electron/cli/commands/config-files.ts',
      ...services('changes', 'config-files', 'shared/changes'),
      ...features('changes', 'configuration'),
    ],
  },
  balancer: {
    files: [...app('balancer', 'balancer-outcomes'), ...specs('balancer')],
    guards: ['electron/cli/commands/balancer.ts', ...services('balancer'), ...features('brokers')],
  },
  copies: {
    files: [...wire('app-round-trips'), ...app('outages', 'unattended-work'), ...specs('reproduce')],
    fullFiles: [...app('exact-copy'), ...wire('masked-tables')],
    guards: [...services('copy', 'producing'), 'electron/cli/commands/produce.ts', ...features('copy')],
  },
  'long-reads': {
    fullFiles: app('kept-batches'),
    guards: [...services('shared/fetching'), 'broker/client/records/'],
  },
  demo: {
    files: [...app('demo-services'), ...wire('tutorial'), ...specs('welcome')],
    guards: ['resources/demo/', 'docs/tutorial.md', ...features('welcome')],
  },
}

export function listSuiteFiles({ files = [], fullFiles = [], electronFiles = [] }: ReleaseSuite): string[] {
  return [...files, ...fullFiles, ...electronFiles]
}

/** Returns the suites that a change of these files needs, each with the first file that asks for it. */
export function findNeededSuites(
  changedFiles: readonly string[],
  imports: readonly Import[],
): Map<string, string> {
  const fixtureImports = Map.groupBy(
    imports.filter(({ to }) => FIXTURE_PATH.test(to)),
    ({ from }) => from,
  )
  const reasonsBySuite = new Map<string, string>()
  for (const [name, suite] of Object.entries(RELEASE_SUITES)) {
    const testFiles = new Set(listSuiteFiles(suite))
    for (const file of testFiles) for (const { to } of fixtureImports.get(file) ?? []) testFiles.add(to)
    const reason = changedFiles.find(
      (file) => testFiles.has(file) || suite.guards.some((start) => file.startsWith(start)),
    )
    if (reason !== undefined) reasonsBySuite.set(name, reason)
  }
  return reasonsBySuite
}
