/**
 * The rules that a query takes from the database of its sources. MySQL and MariaDB ignore letter case and accents by default,
 * and a change event does not say whether its column does.
 */
import { BoundedCache } from '../../../base/bounded-cache.ts'
import { quoteValue } from '../../../base/quoted-text.ts'
import { foldText, identityOf } from '../types/compare-values.ts'
import { KsqlError, type Span } from '../types/ksql-error.ts'
import type { Row } from '../types/sql-type.ts'
import { type Capture } from './data-source.ts'
import { type PlanContext, readFlag } from './plan-context.ts'

/** With this setting, texts from MySQL are compared exactly, as with a binary collation. */
export const EXACT_TEXT_SETTING = 'loupe.exact.text'
const MAX_REMEMBERED_GROUPS = 100_000

/** Returns the context with the rules of the database that a query's sources are captured from. */
export function withDatabaseRules(context: PlanContext, capture: Capture | undefined): PlanContext {
  const followsMysql = capture?.isMysql === true
  return {
    ...context,
    followsSql: capture?.isTyped === true,
    followsMysql,
    ignoresCase: followsMysql && !readFlag(context.properties, EXACT_TEXT_SETTING),
  }
}

/**
 * Returns a function that stops the query at a group that MySQL would merge with another one. The key of the result could
 * have only one of their spellings. It knows the groups that it has seen since the query started.
 */
export function createSpellingCheck(span: Span): (key: Row) => void {
  const keys = new BoundedCache<string, Row>(MAX_REMEMBERED_GROUPS)
  return (key) => {
    const earlier = keys.getOrCreate(identityOf(key.map(foldText)), () => key)
    const index = key.findIndex((value, position) => typeof value === 'string' && value !== earlier[position])
    if (index < 0) return
    throw new KsqlError(
      `MySQL puts ${quoteValue(identityOf(earlier[index] ?? null))} and ${quoteValue(identityOf(key[index] ?? null))} into one group by default. To merge different letter cases, drop the result and group by LCASE(…). To keep both groups, run SET '${EXACT_TEXT_SETTING}' = 'true'; before the query.`,
      span,
      { code: 'advised' },
    )
  }
}
