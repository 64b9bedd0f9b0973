/**
 * Runs SQL statements in DuckDB, on topics (`topics/`), on files (`files/`) and on the state of a cluster.
 *
 * - `statements/` finds the table of each name before a statement runs (ADR 38), and applies the rules of
 *   `broker/data/paths/` to types.
 * - `statements/check-masks.ts` refuses a statement whose result masking can have changed.
 */

export {
  type EngineSettings,
  engineContract,
  type FileSource,
  type ProduceCall,
  type RowSource,
  type SqlLimits,
  type StoredResult,
  type TopicSource,
} from './engine-contract.ts'
export { KAFKA_TABLES } from './kafka-tables.ts'
export { DATA_FILE_PATTERN, resolveTables, type TopicTable } from './resolve-tables.ts'
export { SqlEngine } from './sql-engine.ts'
export { withSqlErrors } from './sql-errors.ts'
export { bindParameters } from './statements/parse-statement.ts'
export { describeNeeds, type TableContext } from './table-context.ts'
export { SIZE_COLUMN_PATTERN } from './topics/topic-content.ts'
