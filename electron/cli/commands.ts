/** All commands, in the order of the help. */

import { UsageError } from '../flags/options.ts'
import { type Command, type CommandGroup, plainCommand } from './command.ts'

/** `electron/loupe.ts` starts these commands, which read their own flags. They get here only after a misplaced flag. */
function launchedCommand(name: string, summary: string): Command {
  return plainCommand({
    usage: name,
    summary,
    examples: [`${name} --help`],
    flags: {},
    run: () => Promise.reject(new UsageError(`Put the flags after "${name}".`)),
  })
}

export const COMMAND_LOADERS: Readonly<Record<string, () => Promise<Command | CommandGroup>>> = {
  app: async () => launchedCommand('app', 'open the app, in a window or in the browser'),
  cluster: async () => launchedCommand('cluster', 'run the local cluster without the app'),
  run: async () => launchedCommand('run', 'run a command, such as your tests, with a temporary cluster'),
  topics: async () => (await import('./commands/topics.ts')).topics,
  consume: async () => (await import('./commands/consume.ts')).consume,
  produce: async () => (await import('./commands/produce.ts')).produce,
  trace: async () => (await import('./commands/trace.ts')).trace,
  audit: async () => (await import('./commands/audit.ts')).audit,
  'dead-letters': async () => (await import('./commands/dead-letters.ts')).deadLetters,
  copy: async () => (await import('./commands/copy.ts')).copy,
  import: async () => (await import('./commands/copy.ts')).importRecords,
  'export-records': async () => (await import('./commands/copy.ts')).exportRecords,
  groups: async () => (await import('./commands/groups.ts')).groups,
  clients: async () => (await import('./commands/clients.ts')).clients,
  faults: async () => (await import('./commands/faults.ts')).faults,
  schemas: async () => (await import('./commands/schemas.ts')).schemas,
  connectors: async () => (await import('./commands/connectors.ts')).connectors,
  access: async () => (await import('./commands/access.ts')).access,
  acls: async () => (await import('./commands/acls.ts')).acls,
  roles: async () => (await import('./commands/roles.ts')).roles,
  users: async () => (await import('./commands/users.ts')).users,
  quotas: async () => (await import('./commands/quotas.ts')).quotas,
  brokers: async () => (await import('./commands/brokers.ts')).brokers,
  transactions: async () => (await import('./commands/transactions.ts')).transactions,
  'local-clusters': async () => (await import('./commands/local-clusters.ts')).localClusters,
  snapshots: async () => (await import('./commands/local-clusters.ts')).snapshots,
  sql: async () => (await import('./commands/sql.ts')).sql,
  ksql: async () => (await import('./commands/ksql.ts')).ksql,
  plan: async () => (await import('./commands/config-files.ts')).plan,
  apply: async () => (await import('./commands/config-files.ts')).apply,
  'export-config': async () => (await import('./commands/config-files.ts')).exportConfig,
  compare: async () => (await import('./commands/compare.ts')).compare,
  promote: async () => (await import('./commands/compare.ts')).promote,
  'local-copy': async () => (await import('./commands/compare.ts')).localCopy,
  balancer: async () => (await import('./commands/balancer.ts')).balancer,
  health: async () => (await import('./commands/health.ts')).health,
  'rest-proxy': async () => (await import('./commands/rest-proxy.ts')).restProxy,
  connections: async () => (await import('./commands/connections.ts')).connections,
  activity: async () => (await import('./commands/activity.ts')).activity,
  undo: async () => (await import('./commands/activity.ts')).undo,
  connect: async () => (await import('./commands/connect.ts')).connect,
  mirror: async () => (await import('./commands/mirror.ts')).mirror,
  mcp: async () => (await import('./commands/mcp.ts')).mcp,
  completion: async () => (await import('./completion.ts')).completion,
}

/** Loads only the command `name`. If there is none, loads all, for the help or a suggestion. */
export function loadCommands(name?: string): Promise<(Command | CommandGroup)[]> {
  const entries = Object.entries(COMMAND_LOADERS)
  const entry = entries.find(([key]) => key === name)
  return Promise.all((entry === undefined ? entries : [entry]).map(([, load]) => load()))
}
