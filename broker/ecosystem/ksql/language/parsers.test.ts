import { expect, it } from 'vitest'
import { type FuzzedParser, fuzzParser } from '../../../base/testing/fuzz-parser.ts'
import { compileSql } from '../expressions/testing/evaluate-sql.ts'
import { readScript } from '../server/script.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { suggestStreaming } from './completion.ts'
import { parseColumns } from './parse-statement.ts'
import { withVariable } from './variables.ts'

const COLUMNS = 'id INT KEY, `a b` ARRAY<MAP<STRING, STRUCT<c DECIMAL(4, 2)>>>'
const QUERY = `SELECT s.a->b[1], COUNT(*) AS n FROM s JOIN t WITHIN 1 HOUR ON s.id = t.id WINDOW TUMBLING (SIZE 5 MINUTES)
  WHERE NOT (a = -1 OR b LIKE 'it''s%') GROUP BY a EMIT CHANGES;`

const PARSERS: Readonly<Record<string, FuzzedParser>> = {
  scripts: {
    parse: (text) => [...readScript(text, { properties: {}, variables: {} })],
    refusal: KsqlError,
    samples: [
      QUERY,
      `CREATE STREAM s (${COLUMNS}) WITH (KAFKA_TOPIC = 's', PARTITIONS = 1); -- c\nEXPLAIN SELECT * FROM s;`,
      "DEFINE v = '1'; SET 'auto.offset.reset' = 'earliest'; /* c */ INSERT INTO s (a, b) VALUES (${v}, '${v}');",
    ],
  },
  columns: {
    parse: parseColumns,
    refusal: KsqlError,
    samples: [COLUMNS],
    kept: [['a ', 'ARRAY<', 'INT', '>', '']],
  },
  expressions: {
    parse: compileSql,
    refusal: KsqlError,
    samples: [
      "CASE WHEN NOT a IN (1, 2) AND b BETWEEN 1.5 AND 2e3 THEN ABS(-a * (b + 1)) ELSE CAST('1' AS INT) END",
      "TRANSFORM(ARRAY[STRUCT(a := MAP('k' := 'v' || 'w'))], x => x->a['k'])[1] LIKE 'a%_' OR a IS NULL",
    ],
    kept: [
      ['', '(', '1', ')', ''],
      ['1', '+1', ''],
    ],
  },
  'lines to complete': {
    parse: (line) => suggestStreaming({ sources: [], functions: [], statement: line }, line, line.length),
    samples: [QUERY, 'SELECT * FROM s WHERE s.a'],
  },
}

it.each(Object.entries(PARSERS))('no text crashes or freezes the parser of %s', (_, parser) => {
  expect(fuzzParser(parser)).toEqual([])
})

it('limits the variables, which each statement copies', () => {
  const variables = Object.fromEntries(Array.from({ length: 1_000 }, (_, index) => [`v${index}`, '']))
  expect(withVariable(variables, 'v1', 'a')['v1']).toBe('a')
  expect(() => withVariable(variables, 'w', 'a')).toThrow('At most 1000 variables')
})
