/**
 * The tables of the app's database. A file of version N has had the first N migrations. Never change a released
 * migration: add one. Each migration runs in one transaction with the change of the version.
 */

const createSampleTableSql = (name: string) => `
  CREATE TABLE IF NOT EXISTS ${name} (
    time INTEGER, seconds INTEGER, series INTEGER, lag BIGINT, consumed BIGINT, produced BIGINT
  );`

/** A file without a version can already contain any of these tables, so every statement has IF NOT EXISTS. */
const VERSION_1 = `
  CREATE SEQUENCE IF NOT EXISTS activity_id;
  CREATE TABLE IF NOT EXISTS activity (
    id BIGINT DEFAULT nextval('activity_id'), time TIMESTAMP, connection VARCHAR, kind VARCHAR, action VARCHAR,
    object VARCHAR, before VARCHAR, after VARCHAR, error VARCHAR, command VARCHAR, undo VARCHAR, undone_by BIGINT
  );
  ALTER TABLE activity ADD COLUMN IF NOT EXISTS undone_by BIGINT;

  CREATE TABLE IF NOT EXISTS offset_snapshots (
    id VARCHAR PRIMARY KEY, time TIMESTAMP, connection VARCHAR, consumer_group VARCHAR, reason VARCHAR,
    partitions INTEGER, offsets VARCHAR
  );

  CREATE TABLE IF NOT EXISTS history_series (
    id INTEGER, connection VARCHAR, consumer_group VARCHAR, topic VARCHAR, part INTEGER
  );
  ${createSampleTableSql('history_totals')} ${createSampleTableSql('history_partitions')}
  CREATE TABLE IF NOT EXISTS history_members (
    connection VARCHAR, consumer_group VARCHAR, since INTEGER, until INTEGER, is_open BOOLEAN, members VARCHAR
  );
  CREATE TABLE IF NOT EXISTS history_summarized (until INTEGER);

  CREATE TABLE IF NOT EXISTS local_events (event VARCHAR);

  CREATE TABLE IF NOT EXISTS metric_series (id INTEGER, connection VARCHAR, metric VARCHAR, node VARCHAR, item VARCHAR);
  CREATE TABLE IF NOT EXISTS metric_samples (time UINTEGER, seconds INTEGER, series INTEGER, value DOUBLE);
  CREATE TABLE IF NOT EXISTS metric_details (time UINTEGER, seconds INTEGER, series INTEGER, value DOUBLE);
  CREATE TABLE IF NOT EXISTS metric_summaries (
    time UINTEGER, seconds INTEGER, series INTEGER, value DOUBLE, low DOUBLE, high DOUBLE
  );
  CREATE TABLE IF NOT EXISTS metric_events (time UINTEGER, connection VARCHAR, tone VARCHAR, text VARCHAR);`

const VERSION_2 = `
  CREATE TABLE IF NOT EXISTS sent_dead_letters (source VARCHAR, position VARCHAR, target VARCHAR, time_ms DOUBLE);`

const VERSION_3 = 'ALTER TABLE local_events ADD COLUMN IF NOT EXISTS connection VARCHAR;'

/** `doubt` is a `StoredDoubt`. `sender` names the process that waits for the answer. `bound_to` is an `Identity`. */
const VERSION_4 = `
  ALTER TABLE activity ADD COLUMN IF NOT EXISTS key VARCHAR;
  ALTER TABLE activity ADD COLUMN IF NOT EXISTS doubt VARCHAR;
  ALTER TABLE activity ADD COLUMN IF NOT EXISTS sender VARCHAR;
  ALTER TABLE activity ADD COLUMN IF NOT EXISTS bound_to VARCHAR;
  ALTER TABLE offset_snapshots ADD COLUMN IF NOT EXISTS bound_to VARCHAR;`

export const DATABASE_MIGRATIONS: readonly string[] = [VERSION_1, VERSION_2, VERSION_3, VERSION_4]
