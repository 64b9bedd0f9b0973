import { expect, it } from 'vitest'
import { checkConfig } from '#broker/ecosystem/connect/index'
import { approximate } from '#contract/caveat'
import { withSettings } from '#logic/connect/connector-secrets'
import { summarizeJava, withSummary } from './java-summary.ts'

const OLD_CONFIG = {
  'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
  'database.server.name': 'customers',
  'table.whitelist': 'public.customers',
  transforms: 'unwrap',
  'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState',
  'transforms.unwrap.drop.tombstones': 'false',
  'transforms.unwrap.delete.handling.mode': 'rewrite',
}
const listWarnings = (config: Record<string, string>) =>
  checkConfig(config).flatMap(({ level, message }) =>
    level === 'warning' ? approximate('differs', message) : [],
  )

it('replaces the warnings about Java with one, whose fix removes them all', () => {
  const summary = summarizeJava(OLD_CONFIG, {})
  const other = approximate('ignored', 'A mask hides nothing.')
  expect(listWarnings(OLD_CONFIG)).toHaveLength(3)
  expect(withSummary([...listWarnings(OLD_CONFIG), other], summary)).toMatchObject([
    other,
    { message: expect.stringContaining('table.whitelist') },
  ])
  expect(listWarnings(withSettings(OLD_CONFIG, summary?.fixes[0]?.settings ?? {}))).toEqual([])
})

it('leaves the warnings of a connector that runs on Java', () => {
  expect(summarizeJava(OLD_CONFIG, null)).toBeNull()
  expect(summarizeJava({ ...OLD_CONFIG, 'loupe.runtime': 'java' }, {})).toBeNull()
})
