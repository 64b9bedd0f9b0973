import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'
import { evaluateSql, parseCall } from '../expressions/testing/evaluate-sql.ts'
import { loadFunctionFolder } from './function-folder.ts'
import { BUILT_IN_FUNCTIONS } from './function-registry.ts'
import { parseParameters } from './signature.ts'
import { loadUserFunctions } from './user-functions.ts'

describe('scalar functions', () => {
  it('all have valid signatures', () => {
    const variants = [...BUILT_IN_FUNCTIONS.values()].flatMap((each) =>
      each.variants.map(({ parameters }) => parameters),
    )
    for (const parameters of variants) expect(parseParameters(parameters).length > 0).toBe(parameters !== '')
  })

  it.each([
    [`REGEXP_EXTRACT('(a+)+b', '${'a'.repeat(60)}')`, 'took longer'],
    ["REGEXP_EXTRACT('a*+b', 'ab')", 'Loupe lacks'],
    ['GENERATE_SERIES(1, 2000000000)', 'at most'],
    ["PARSE_DATE('2024-13-01', 'yyyy-MM-dd')", 'does not match'],
    ["CONVERT_TZ(FROM_UNIXTIME(0), 'UTC', 'Mars/Base')", 'unknown'],
  ])('stops %s', (sql, message) => expect(() => evaluateSql(sql)).toThrow(message))
})

describe('user functions', () => {
  it('runs the examples of the reference from a folder, and names the file that is broken', () => {
    const folder = createTemporaryFolder()
    const reference = fs.readFileSync(
      new URL('../../../../docs/reference/streaming-functions.md', import.meta.url),
      'utf8',
    )
    fs.writeFileSync(
      path.join(folder, 'shop.JS'),
      `\ufeff${/```js\n(.*?)```/s.exec(reference)?.[1]?.replaceAll('\n', '\r\n')}`,
    )
    fs.writeFileSync(path.join(folder, 'bad.js'), "scalar({ name: 'abs', returns: 'INT', run() {} })")
    const { functions, problems } = loadFunctionFolder(folder)
    expect(problems).toEqual(['The functions of bad.js are not loaded: The name ABS is taken.'])
    expect(evaluateSql("DOMAIN_OF('ann@example.com')", functions)).toBe('example.com STRING')
    expect(parseCall("WORDS('a b')", functions).table().evaluate([])).toEqual(['a', 'b'])
    const { initial, add, result } = parseCall('SPREAD(n)', functions).aggregate()
    expect(result(add(add(initial, [3]), [10]))).toBe(7)
  })

  it('stops a function that never ends, and refuses a result of the wrong type', () => {
    const text =
      "scalar({ name: 'spin', returns: 'INT', run() { for (;;); } }); scalar({ name: 'odd', returns: 'INT', run: () => 'x' })"
    const { functions } = loadUserFunctions([{ name: 'a.js', text }])
    expect(() => evaluateSql('SPIN()', functions)).toThrow('The function SPIN took longer')
    expect(() => evaluateSql('ODD()', functions)).toThrow('where INTEGER is declared')
  })
})
