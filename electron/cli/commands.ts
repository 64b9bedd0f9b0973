/** All commands, in the order of the help. */

import { UsageError } from '../options.ts'
import { type Command, type CommandGroup, plainCommand } from './command.ts'
import { acls } from './commands/acls.ts'
import { activity, undo } from './commands/activity.ts'
import { balancer } from './commands/balancer.ts'
import { brokers } from './commands/brokers.ts'
import { clients } from './commands/clients.ts'
import { compare, localCopy, promote } from './commands/compare.ts'
import { apply, exportConfig, plan } from './commands/config-files.ts'
import { connect } from './commands/connect.ts'
import { connections } from './commands/connections.ts'
import { connectors } from './commands/connectors.ts'
import { consume } from './commands/consume.ts'
import { copy, exportRecords, importRecords } from './commands/copy.ts'
import { deadLetters } from './commands/dead-letters.ts'
import { faults } from './commands/faults.ts'
import { groups } from './commands/groups.ts'
import { health } from './commands/health.ts'
import { ksql } from './commands/ksql.ts'
import { localClusters, snapshots } from './commands/local-clusters.ts'
import { mcp } from './commands/mcp.ts'
import { mirror } from './commands/mirror.ts'
import { produce } from './commands/produce.ts'
import { quotas } from './commands/quotas.ts'
import { restProxy } from './commands/rest-proxy.ts'
import { roles } from './commands/roles.ts'
import { schemas } from './commands/schemas.ts'
import { sql } from './commands/sql.ts'
import { topics } from './commands/topics.ts'
import { trace } from './commands/trace.ts'
import { transactions } from './commands/transactions.ts'
import { users } from './commands/users.ts'
import { completion } from './completion.ts'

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

export const COMMANDS: readonly (Command | CommandGroup)[] = [
  launchedCommand('app', 'open the app, in a window or in the browser'),
  launchedCommand('cluster', 'run the local cluster without the app'),
  launchedCommand('run', 'run a command, such as your tests, with a throw-away cluster'),
  topics,
  consume,
  produce,
  trace,
  deadLetters,
  copy,
  importRecords,
  exportRecords,
  groups,
  clients,
  faults,
  schemas,
  connectors,
  acls,
  roles,
  users,
  quotas,
  brokers,
  transactions,
  localClusters,
  snapshots,
  sql,
  ksql,
  plan,
  apply,
  exportConfig,
  compare,
  promote,
  localCopy,
  balancer,
  health,
  restProxy,
  connections,
  activity,
  undo,
  connect,
  mirror,
  mcp,
  completion,
]
