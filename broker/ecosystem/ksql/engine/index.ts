/** The engine of the streaming SQL. `ksql-engine.ts` is the place to start. */
export {
  columnsOf,
  type DataSource,
  formatSpecOf,
  type KeyWindow,
  type SourceColumn,
  type SourceFormat,
} from '../plan/data-source.ts'
export type { Properties } from '../plan/plan-context.ts'
export type { PersistentPlan } from '../plan/plan-persistent-query.ts'
export type { TablePullPlan } from '../plan/plan-pull-query.ts'
export type { ResultColumn, RowInfo, RowListener, TopologyPlan } from '../plan/plan-select.ts'
export type { SchemaRegistryAccess } from '../plan/schema-access.ts'
export type { CatalogReader, PersistentQuery } from './catalog.ts'
export type { Command } from './command.ts'
export type { EngineEnvironment, InsertedRecord, NewTopic, TopicFacts } from './engine-environment.ts'
export { type CatalogStatement, type Execution, isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
export { MemoryCluster } from './memory-cluster.ts'
export { isTestScript, runTestScript, type TestResult } from './run-test-script.ts'
