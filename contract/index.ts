/** The complete API between the UI and the back end. */

import type { Client, Implements, Reader } from './define.ts'
import { access } from './services/access.ts'
import { acls } from './services/acls.ts'
import { activity } from './services/activity.ts'
import { audit } from './services/audit.ts'
import { balancer } from './services/balancer.ts'
import { brokers } from './services/brokers.ts'
import { changes } from './services/changes.ts'
import { clients } from './services/clients.ts'
import { configFiles } from './services/config-files.ts'
import { connect } from './services/connect.ts'
import { connections } from './services/connections.ts'
import { copy } from './services/copy.ts'
import { exactCopy } from './services/exact-copy.ts'
import { experiments } from './services/experiments.ts'
import { flow } from './services/flow.ts'
import { groups } from './services/groups.ts'
import { health } from './services/health.ts'
import { history } from './services/history.ts'
import { javaPlugins } from './services/java-plugins.ts'
import { jobs } from './services/jobs.ts'
import { ksql } from './services/ksql.ts'
import { localCluster } from './services/local-cluster.ts'
import { messages } from './services/messages.ts'
import { metrics } from './services/metrics.ts'
import { mirror } from './services/mirror.ts'
import { offsets } from './services/offsets.ts'
import { producing } from './services/producing.ts'
import { quotas } from './services/quotas.ts'
import { recovery } from './services/recovery.ts'
import { roles } from './services/roles.ts'
import { schemas } from './services/schemas.ts'
import { settings } from './services/settings.ts'
import { sql } from './services/sql.ts'
import { streamDebug } from './services/stream-debug.ts'
import { system } from './services/system.ts'
import { topics } from './services/topics.ts'
import { transactions } from './services/transactions.ts'
import { users } from './services/users.ts'
import { views } from './services/views.ts'
import { workspace } from './services/workspace.ts'

/** The definitions of all services. */
export const contract = {
  connections,
  localCluster,
  experiments,
  brokers,
  balancer,
  topics,
  messages,
  producing,
  copy,
  groups,
  clients,
  offsets,
  recovery,
  history,
  flow,
  health,
  metrics,
  transactions,
  schemas,
  connect,
  javaPlugins,
  mirror,
  ksql,
  streamDebug,
  sql,
  audit,
  access,
  acls,
  users,
  quotas,
  roles,
  changes,
  configFiles,
  exactCopy,
  jobs,
  activity,
  settings,
  system,
  views,
  workspace,
} as const

/** The type of the contract. */
export type AppContract = typeof contract
/** The implementations of all services. */
export type AppServices = Implements<AppContract>
/** What the UI can call outside an action. */
export type AppReader = Reader<AppContract>
/** The client with all methods. */
export type AppClient = Client<AppContract>
