/** The complete API between the UI and the back end. */

import { access } from './access.ts'
import { acls } from './acls.ts'
import { activity } from './activity.ts'
import { audit } from './audit.ts'
import { balancer } from './balancer.ts'
import { brokers } from './brokers.ts'
import { changes } from './changes.ts'
import { clients } from './clients.ts'
import { configFiles } from './config-files.ts'
import { connect } from './connect.ts'
import { connections } from './connections.ts'
import { copy } from './copy.ts'
import type { Client, Implements, Reader } from './define.ts'
import { exactCopy } from './exact-copy.ts'
import { experiments } from './experiments.ts'
import { flow } from './flow.ts'
import { groups } from './groups.ts'
import { health } from './health.ts'
import { history } from './history.ts'
import { javaPlugins } from './java-plugins.ts'
import { jobs } from './jobs.ts'
import { ksql } from './ksql.ts'
import { localCluster } from './local-cluster.ts'
import { messages } from './messages.ts'
import { metrics } from './metrics.ts'
import { mirror } from './mirror.ts'
import { offsets } from './offsets.ts'
import { producing } from './producing.ts'
import { quotas } from './quotas.ts'
import { recovery } from './recovery.ts'
import { roles } from './roles.ts'
import { schemas } from './schemas.ts'
import { settings } from './settings.ts'
import { sql } from './sql.ts'
import { streamDebug } from './stream-debug.ts'
import { system } from './system.ts'
import { topics } from './topics.ts'
import { transactions } from './transactions.ts'
import { users } from './users.ts'
import { views } from './views.ts'
import { workspace } from './workspace.ts'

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
