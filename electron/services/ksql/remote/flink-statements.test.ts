import { expect, it } from 'vitest'
import { readFlinkStatements } from './flink-statements.ts'
import { toSteps } from './remote-script.ts'

const kindsOf = (script: string) => readFlinkStatements(script).map(({ kind }) => kind)

it.each([
  ['SELECT 1; (SELECT 1); with a AS (SELECT 1) SELECT * FROM a; VALUES (1)', 'query'],
  ['SHOW JOBS; DESC t; EXPLAIN INSERT INTO t SELECT 1; SET', 'read'],
  [
    "SET 'a' = 'b'; CREATE TABLE db.t (a AS 1) WITH ('x' = ';'); CREATE VIEW v AS SELECT 1; DROP TABLE t",
    'setup',
  ],
  [
    "INSERT INTO t SELECT 1; STOP JOB 'a'; CALL p(); TRUNCATE TABLE t; DROP TABLE hive.db.t; DROP DATABASE hive.db",
    'change',
  ],
  [
    "CREATE TABLE t WITH ('a' = 'b') AS SELECT 1; CREATE TEMPORARY TABLE t AS (SELECT 1); CREATE OR REPLACE TABLE t AS SELECT 1",
    'change',
  ],
  [
    '/* SELECT */ `SELECT` 1; CREATE MATERIALIZED TABLE t AS SELECT 1; EXECUTE INSERT INTO t SELECT 1',
    'change',
  ],
])('reads each of %s as %s', (script, kind) => {
  expect([...new Set(kindsOf(script))]).toEqual([kind])
})

it('counts a definition in another catalog as a change', () => {
  expect(kindsOf('USE CATALOG hive; CREATE TABLE t (a INT); CREATE TEMPORARY VIEW v AS SELECT 1')).toEqual([
    'setup',
    'change',
    'setup',
  ])
})

it('keeps a statement set together, also without its end', () => {
  const set =
    'EXECUTE STATEMENT SET BEGIN INSERT INTO a SELECT CASE WHEN x THEN 1 END; INSERT INTO b SELECT 2;'
  expect(kindsOf(`${set} END; SELECT 1`)).toEqual(['change', 'query'])
  expect(kindsOf(set)).toEqual(['change'])
})

it('has no step for a definition that a later step repeats', () => {
  const text = "CREATE TABLE t (a INT) WITH ('password' = 'x');\r\nINSERT INTO t SELECT 1;\r\nSET 'a' = 'b';"
  expect(
    toSteps(readFlinkStatements(text), { start: 0, end: text.length }).map(({ label }) => label),
  ).toEqual(['INSERT INTO T', 'SET'])
})
