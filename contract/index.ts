/** The complete API between the UI and the back end. */

import { activity } from './app/activity.ts'
import { connections } from './app/connections.ts'
import { javaPlugins } from './app/java-plugins.ts'
import { jobs } from './app/jobs.ts'
import { settings } from './app/settings.ts'
import { system } from './app/system.ts'
import { views } from './app/views.ts'
import { workspace } from './app/workspace.ts'
import type { Client, Implements, Reader } from './define.ts'
import { access } from './kafka/access.ts'
import { acls } from './kafka/acls.ts'
import { audit } from './kafka/audit.ts'
import { balancer } from './kafka/balancer.ts'
import { brokers } from './kafka/brokers.ts'
import { changes } from './kafka/changes.ts'
import { clients } from './kafka/clients.ts'
import { configFiles } from './kafka/config-files.ts'
import { connect } from './kafka/connect.ts'
import { copy } from './kafka/copy.ts'
import { exactCopy } from './kafka/exact-copy.ts'
import { experiments } from './kafka/experiments.ts'
import { flow } from './kafka/flow.ts'
import { groups } from './kafka/groups.ts'
import { health } from './kafka/health.ts'
import { history } from './kafka/history.ts'
import { ksql } from './kafka/ksql.ts'
import { localCluster } from './kafka/local-cluster.ts'
import { messages } from './kafka/messages.ts'
import { metrics } from './kafka/metrics.ts'
import { mirror } from './kafka/mirror.ts'
import { offsets } from './kafka/offsets.ts'
import { producing } from './kafka/producing.ts'
import { quotas } from './kafka/quotas.ts'
import { recovery } from './kafka/recovery.ts'
import { roles } from './kafka/roles.ts'
import { schemas } from './kafka/schemas.ts'
import { sql } from './kafka/sql.ts'
import { streamDebug } from './kafka/stream-debug.ts'
import { topics } from './kafka/topics.ts'
import { transactions } from './kafka/transactions.ts'
import { users } from './kafka/users.ts'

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
