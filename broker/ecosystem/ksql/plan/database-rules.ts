/**
 * The rules that a query takes from the database of its sources. MySQL and MariaDB ignore letter case and accents by default,
 * and a change event does not say whether its column does.
 */
import { quoteValue } from '../../../data/index.ts'
import type { KStream, Serde } from '../../streams/index.ts'
import { createDatabaseFunctions } from '../functions/database-functions.ts'
import { foldText, identityOf } from '../types/compare-values.ts'
import { KsqlError, type Span } from '../types/ksql-error.ts'
import type { Row, SqlValue } from '../types/sql-type.ts'
import type { Capture } from './data-source.ts'
import { type Evaluator, evaluateAll, type PlanContext, readFlag } from './plan-context.ts'
import type { Key } from './row-serdes.ts'

/** With this setting, texts from MySQL are compared exactly, as with a binary collation. */
export const EXACT_TEXT_SETTING = 'loupe.exact.text'

/** Returns the context with the rules of the database that a query's sources are captured from. */
export function withDatabaseRules(context: PlanContext, capture: Capture | undefined): PlanContext {
  const followsSql = capture?.isTyped === true
  const followsMysql = capture?.isMysql === true
  const added = followsSql ? createDatabaseFunctions(followsMysql) : []
  return {
    ...context,
    followsSql,
    followsMysql,
    ignoresCase: followsMysql && !readFlag(context.properties, EXACT_TEXT_SETTING),
    // A user's function keeps its name.
    functions: new Map([...added.map((each) => [each.name, each] as const), ...context.functions]),
  }
}

/** Returns the error for two keys that MySQL treats as one by default. `describe` gets the values in which they differ. */
export function refuseSpellings(
  [earlier, later]: readonly [Row, Row],
  describe: (values: string) => string,
  span: Span,
): KsqlError {
  const index = later.findIndex((value, position) => typeof value === 'string' && value !== earlier[position])
  const values = [earlier, later].map((key) => quoteValue(identityOf(key[index] ?? null))).join(' and ')
  return new KsqlError(
    `${describe(values)} To compare texts exactly, run SET '${EXACT_TEXT_SETTING}' = 'true'; before the query.`,
    span,
    { code: 'advised' },
  )
}

/**
 * Adds a branch that stops the query at a group that MySQL would merge with another one, because the key of the result could have
 * only one of their spellings. Each task sends a spelling once, to the task that knows all spellings of that group.
 */
export function checkSpellings(
  stream: KStream<Key, Row | null>,
  keys: readonly Evaluator[],
  options: { readonly span: Span; readonly key: Serde<Key>; readonly value: Serde<Row> },
): void {
  const { key, value } = options
  // The debugger shows steps with the same span as one.
  const span = { start: options.span.start, end: options.span.start }
  const describe = (values: string) =>
    `MySQL puts ${values} into one group by default. To merge different letter cases, drop the result with DELETE TOPIC, and group by LCASE(…).`
  const check = (input: KStream<Key, Row | null>, name: string, evaluators: readonly Evaluator[] | null) => {
    const definition = { name, key, value }
    return input.process<Key, Row | null>(
      (context) => {
        const spellings = context.store(definition)
        return (_key, row, record) => {
          if (row === null) return
          const spelling: readonly SqlValue[] = evaluators ? evaluateAll(evaluators, row, record) : row
          const group = spelling.map(foldText)
          const earlier = spellings.get(group)
          if (earlier === null) {
            spellings.put(group, spelling)
            context.forward(group, spelling)
          } else if (identityOf(earlier) !== identityOf(spelling))
            throw refuseSpellings([earlier, spelling], describe, options.span)
        }
      },
      { name, span, stores: [definition] },
    )
  }
  check(
    check(stream, 'own-spellings', keys).repartition({ name: 'spellings', span, key, value }),
    'all-spellings',
    null,
  )
}
