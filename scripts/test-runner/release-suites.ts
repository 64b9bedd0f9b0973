/**
 * The release tier: tests that guard rarely changed code at a high price. The gate leaves them out, so each suite names
 * the code that it guards. `npm run test:release -- --since main` runs the suites whose code a change touches.
 */
import type { Import } from '../checks/import-graph.ts'

export interface ReleaseSuite {
  /** These files run only in this tier, with `IS_FULL_RUN`. */
  readonly files?: readonly string[]
  /** The gate runs a part of each of these files, and this tier all of it (`IS_FULL_RUN`). */
  readonly fullFiles?: readonly string[]
  /** The gate runs these files in Chromium, and this tier repeats their tagged tests in Electron. */
  readonly electronFiles?: readonly string[]
  /** How the paths of the guarded code begin. The test files, and the fixtures that they import, need not be listed. */
  readonly guards: readonly string[]
}

const inPattern =
  (start: string, end: string) =>
  (...names: string[]) =>
    names.map((name) => start + name + end)
const e2e = inPattern('e2e/', '.test.ts')
const ui = inPattern('e2e/ui/', '.spec.ts')
const beside = inPattern('', '.integration.test.ts')

const CONNECT = 'broker/ecosystem/connect'
const connectors = inPattern(`${CONNECT}/connectors/`, '/')
const server = inPattern('broker/server/', '/')
const engines = inPattern('electron/engines/', '/')
const services = inPattern('electron/services/', '/')
const features = inPattern('renderer/features/', '/')
const BUILD = ['scripts/build.ts', 'scripts/entries.ts', 'scripts/packaging/', 'vite.']

const FIXTURE_PATH = /^e2e[/]|[/]testing[/]/

export const RELEASE_SUITES: Readonly<Record<string, ReleaseSuite>> = {
  windows: {
    files: e2e('install/windows'),
    guards: [
      ...BUILD,
      'broker/system/files/',
      'broker/system/threads/',
      'electron/launcher/',
      'electron/platform/',
      'electron/logic/shell/powershell-command.ts',
      ...server('cluster'),
    ],
  },
  installs: {
    files: ['e2e/install/packaged/release.spec.ts', 'e2e/install/packaged/workers.spec.ts'],
    fullFiles: e2e('install/install'),
    guards: [
      ...BUILD,
      'package.json',
      'forge.config.ts',
      'scripts/bootstrap.mjs',
      'scripts/package.ts',
      'electron/platform/electron/',
      'docs/guides/test-with-loupe.md',
      'broker/system/threads/',
      'electron/runtime/app-workers.ts',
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
    files: [
      ...e2e('command/commands', 'install/test-kits', 'applications/long-lived-clients'),
      ...beside('electron/control/test-control'),
    ],
    guards: [
      'kits/',
      'electron/control/',
      'electron/standalone/',
      'scripts/archives.ts',
      'electron/logic/shell/test-snippets.ts',
    ],
  },
  electron: {
    electronFiles: ui(
      'administration/metrics',
      'administration/offset-reset',
      'administration/security',
      'records/copy',
      'records/messages',
      'records/sql',
      'shell/restored-state',
      'shell/window',
    ),
    guards: ['electron/window/', 'electron/host/', 'electron/platform/electron/', 'renderer/bridge/'],
  },
  themes: {
    files: ui('screens/all-views'),
    fullFiles: ui('records/record-views'),
    guards: ['renderer/styles/', 'renderer/ui/'],
  },
  java: {
    files: [
      ...beside(`${CONNECT}/java/java-plugins`, `${CONNECT}/java/java-worker`),
      ...e2e('pipelines/run-the-original'),
      ...ui('pipelines/java-plugins'),
    ],
    guards: [
      `${CONNECT}/java/`,
      `${CONNECT}/system/java/`,
      ...services('java-plugins'),
      ...features('connect/java'),
    ],
  },
  registries: {
    files: [
      ...e2e(
        'schemas/apicurio',
        'schemas/registry-clients',
        'schemas/whole-schemas',
        'writes/format-round-trips',
        'writes/edited-exports',
      ),
      ...beside('broker/ecosystem/registry/formats/json/large-json-schemas'),
      ...ui('records/payload-formats'),
      ...ui('records/schema-payloads'),
    ],
    guards: [
      'broker/ecosystem/registry/',
      'broker/client/registry/',
      'broker/data/serde/',
      ...engines('decode', 'write', 'copy/files'),
    ],
  },
  kubernetes: {
    files: e2e('connections/kubernetes'),
    guards: [
      'broker/system/tunnels/',
      'electron/cli/connection/kubernetes-flags.ts',
      ...services('connections/kubernetes'),
    ],
  },
  'older-kafka': {
    files: e2e('connections/older-kafka'),
    guards: [
      'broker/client/',
      'electron/engines/change/write-offsets.ts',
      ...services('brokers', 'health'),
      ...engines('cluster/view', 'cluster/offsets'),
    ],
  },
  networks: {
    files: e2e('protocol/bad-input', 'protocol/containers', 'protocol/kerberos', 'protocol/security'),
    guards: ['broker/client/connection/', 'broker/system/ports/', 'broker/security/', ...server('net')],
  },
  access: {
    files: [...ui('administration/my-access'), ...e2e('connections/random-rights')],
    fullFiles: ui('administration/security'),
    guards: [
      ...services('access', 'connections'),
      ...engines('cluster/rights'),
      'electron/engines/change/role-topic.ts',
      ...features('access', 'acls', 'connections'),
    ],
  },
  compose: {
    files: [...beside('electron/engines/project/compose-file'), ...e2e('projects/compose-on-kafka')],
    guards: engines('project'),
  },
  storage: {
    files: [
      ...beside(`${CONNECT}/connectors/storage-servers`, `${CONNECT}/connectors/web-and-files`),
      ...e2e('projects/remote-tier', 'protocol/tiered-storage'),
      ...ui('local-clusters/tiered-storage'),
    ],
    guards: [
      ...server('log/remote'),
      'electron/services/local-cluster/remote-tier',
      ...connectors('file', 'http', 'storage'),
    ],
  },
  databases: {
    files: [
      ...beside(
        `${CONNECT}/connectors/altered-tables`,
        `${CONNECT}/connectors/changing-copies`,
        `${CONNECT}/connectors/database-copies`,
        `${CONNECT}/connectors/database-problems`,
      ),
      ...e2e('pipelines/connect-kills'),
      ...e2e(
        'pipelines/connect-on-java',
        'writes/repaired-pipelines',
        'pipelines/new-connectors',
        'pipelines/connect',
      ),
    ],
    guards: [
      'electron/services/recovery/check-letters.ts',
      'electron/engines/write/keys/stored-keys.ts',
      `${CONNECT}/checks/`,
      `${CONNECT}/converters/`,
      `${CONNECT}/transforms/`,
      'e2e/interop/connect/pipelines/',
      `${CONNECT}/tasks/`,
      ...connectors('debezium', 'jdbc', 'mysql', 'postgres'),
      ...services('connect'),
    ],
  },
  'sql-pipelines': {
    files: e2e('pipelines/sql-pipelines/on-java'),
    fullFiles: e2e('pipelines/sql-pipelines/on-loupe'),
    guards: [
      'broker/ecosystem/ksql/',
      'broker/ecosystem/streams/',
      `${CONNECT}/checks/`,
      `${CONNECT}/converters/`,
      'e2e/interop/debezium',
      ...connectors('debezium', 'jdbc', 'mysql', 'postgres'),
    ],
  },
  mirrors: {
    files: [
      ...beside(`${CONNECT}/connectors/mirror/mirror-copies`),
      ...e2e('copies/mirror-service', 'copies/mirror-command', 'copies/mirror-kills'),
      ...ui('pipelines/mirror'),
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
      ...beside(
        'broker/ecosystem/ksql/engine/batch-equality',
        'broker/ecosystem/ksql/server/notices',
        'broker/ecosystem/streams/runner/streams-runner',
      ),
      ...e2e('pipelines/streams-kills'),
      ...ui('pipelines/stream-debug'),
      ...e2e('pipelines/ksql-cases'),
    ],
    guards: [
      'broker/ecosystem/ksql/',
      'broker/ecosystem/streams/',
      ...services('ksql', 'stream-debug'),
      ...engines('cluster/streaming'),
      ...features('sql/debug', 'sql/streaming'),
      'scripts/ksql-cases',
    ],
  },
  'rest-proxy': {
    files: [...e2e('pipelines/rest-proxy-fuzzing'), ...beside('broker/ecosystem/rest-proxy/rest-proxy')],
    guards: ['broker/ecosystem/rest-proxy/', 'broker/system/http/'],
  },
  brokers: {
    files: e2e(
      'protocol/cluster-changes',
      'protocol/consumer-groups',
      'protocol/failover',
      'protocol/failover-clients',
      'protocol/features',
      'protocol/share-groups',
      'protocol/sleep',
      'protocol/supervisor',
    ),
    guards: [
      ...server('cluster', 'controller', 'group', 'raft', 'replication', 'share'),
      'broker/system/files/',
      'broker/system/threads/',
    ],
  },
  'local-clusters': {
    files: [
      ...e2e('applications/experiments', 'projects/local-clusters', 'projects/working-days'),
      ...beside('electron/services/local-cluster/cluster-host'),
      ...ui('local-clusters/bad-input', 'local-clusters/failure-lab', 'local-clusters/faults'),
      ...e2e('projects/project-weeks', 'projects/project-clusters'),
    ],
    guards: [
      'electron/standalone/',
      'renderer/domain/connection/',
      ...services('experiments', 'local-cluster'),
      ...features('local-cluster'),
    ],
  },
  applications: {
    files: [
      ...e2e('applications/client-mistakes', 'applications/survival', 'applications/survival-proof'),
      ...beside('electron/services/audit/audit', 'electron/services/audit/audit-sums'),
      ...ui('local-clusters/lost-records'),
    ],
    guards: [
      'broker/model/applications/',
      'electron/cli/commands/survive.ts',
      ...server('applications'),
      ...services('audit', 'clients'),
      ...features('clients'),
    ],
  },
  frameworks: {
    files: e2e('applications/frameworks'),
    guards: [
      'broker/model/applications/',
      'e2e/interop/frameworks/',
      'e2e/interop/go/billing/',
      'electron/control/',
      ...server('applications'),
    ],
  },
  'released-manual': {
    fullFiles: e2e('upgrades/released-manual/commands', 'upgrades/released-manual/programs'),
    guards: ['electron/cli/', 'electron/control/', 'electron/flags/', 'electron/standalone/', 'kits/jvm/'],
  },
  'write-judges': {
    files: e2e('writes/write-judges'),
    guards: ['broker/data/serde/model/', ...services('producing'), ...engines('decode', 'write')],
  },
  'other-servers': {
    files: [
      ...e2e('connections/other-servers'),
      ...e2e('connections/managed-services'),
      ...ui('administration/apache-kafka'),
    ],
    guards: [
      'broker/client/',
      'e2e/interop/go/kfake/',
      'electron/engines/change/role-topic.ts',
      ...engines('cluster/rights'),
    ],
  },
  health: {
    files: [
      ...ui('records/data-flow', 'administration/rare-problems'),
      ...e2e('health/verdicts', 'health/consumer-habits', 'health/last-night'),
      ...e2e('reads/flow'),
    ],
    fullFiles: [...e2e('health/on-call'), 'electron/services/history/verdict/simulation.test.ts'],
    guards: [
      'electron/logic/health/',
      ...services('flow', 'health', 'history', 'metrics', 'offsets'),
      ...features('data-flow'),
    ],
  },
  'full-reads': {
    files: ui('records/full-read'),
    fullFiles: e2e('reads/full-read'),
    guards: ['contract/figure.ts', 'renderer/ui/csv-export.ts', ...engines('read'), ...services('messages')],
  },
  plans: {
    files: [
      ...e2e('changes/configuration'),
      ...beside('electron/cli/config-commands'),
      ...ui('administration/configuration', 'administration/outcomes', 'administration/staged-changes'),
      ...e2e('changes/generated-plans', 'changes/outcomes', 'changes/cancel'),
    ],
    guards: [
      'electron/cli/commands/config-files.ts',
      'electron/engines/cluster/view/sent-request.ts',
      ...services('changes', 'config-files'),
      ...engines('config-files', 'change'),
      ...features('changes', 'configuration'),
    ],
  },
  balancer: {
    files: [...e2e('changes/balancer', 'changes/balancer-outcomes'), ...ui('administration/balancer')],
    guards: ['electron/cli/commands/balancer.ts', ...services('balancer'), ...features('brokers')],
  },
  copies: {
    files: [
      ...e2e('writes/app-round-trips', 'copies/outages', 'copies/unattended-work'),
      ...ui('records/reproduce'),
      ...e2e('copies/interrupted-copies'),
      ...ui('records/copy'),
    ],
    fullFiles: e2e('copies/exact-copy', 'copies/masked-tables'),
    guards: [
      ...engines('copy', 'mask'),
      ...services('copy', 'producing'),
      'electron/cli/commands/produce.ts',
      ...features('copy'),
    ],
  },
  'long-reads': {
    fullFiles: e2e('reads/kept-batches'),
    guards: [...engines('cluster/fetching'), 'broker/client/records/'],
  },
  faults: {
    files: [
      ...e2e(
        'protocol/chaos',
        'protocol/simulation',
        'protocol/restored-clients',
        'protocol/releases',
        'changes/offset-failover',
      ),
      ...beside('broker/server/replication/directory-failure'),
    ],
    guards: ['broker/server/', 'broker/client/', 'broker/protocol/'],
  },
  'remote-clusters': {
    files: [
      ...e2e('connections/request-counts', 'connections/remote-traffic', 'reads/read-budgets'),
      'electron/engines/cluster/view/sick-cluster.test.ts',
    ],
    guards: ['broker/client/', ...engines('cluster', 'config-files')],
  },
  scans: {
    files: [
      ...e2e('reads/message-browser', 'reads/live-list', 'reads/changing-logs'),
      ...ui('records/links', 'records/several-topics'),
      'electron/engines/read/likely/likely-places.test.ts',
    ],
    guards: [
      'renderer/domain/links/',
      ...engines('read'),
      ...services('messages'),
      ...features('messages/scan'),
    ],
  },
  scripts: {
    files: [...e2e('command/kcat-scripts'), ...beside('electron/cli/terminal/stop-deadline')],
    guards: [
      'electron/cli/records/',
      'electron/cli/terminal/',
      'electron/cli/commands/consume.ts',
      'electron/cli/commands/produce.ts',
    ],
  },
  repairs: {
    files: e2e('writes/repaired-tables'),
    guards: [...engines('write/keys'), ...services('recovery')],
  },
  'plain-duckdb': {
    files: beside('electron/engines/sql/plain-duckdb'),
    guards: engines('sql/statements'),
  },
  forms: {
    files: ui(
      'forms/forms-access',
      'forms/forms-administration',
      'forms/forms-cluster',
      'forms/forms-copies',
      'forms/forms-pipelines',
    ),
    guards: [
      'renderer/bridge/actions/',
      'renderer/ui/actions/',
      'renderer/ui/fields/',
      ...features(
        'acls',
        'brokers',
        'changes',
        'configuration',
        'connect',
        'connections',
        'copy',
        'local-cluster',
        'metrics',
        'schemas',
        'settings',
        'sql',
      ),
    ],
  },
  demo: {
    files: [...e2e('projects/demo-services', 'command/tutorial'), ...ui('shell/welcome')],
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
