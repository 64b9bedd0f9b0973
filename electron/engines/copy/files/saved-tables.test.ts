/** Writes known values as spreadsheets save them, and checks that an import gives these values or offers the right choice. */
import * as fc from 'fast-check'
import { strToU8, zipSync } from 'fflate'
import iconv from 'iconv-lite'
import Papa from 'papaparse'
import { describe, expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { listChoices } from '#contract/errors'
import { createRowReader } from '../../../testing/row-reader.ts'

const read = createRowReader(createTemporaryFolder())
const choicesOf = (...args: Parameters<typeof read>) =>
  read(...args).then(
    (): string[] => [],
    (error: unknown) => listChoices(error).map(({ option, value }) => `${option} ${value}`),
  )

const NAMES = [
  ['utf-8', 'Zoë Иванов 東京'],
  ['utf-16le', 'Müller Иванов 東京'],
  ['windows-1252', 'Müller Köln Groß 5€'],
  ['windows-1252', 'Lefèvre Orléans Muñoz São'],
  ['windows-1250', 'Łódź Dvořák Wiśniewski Győr'],
  ['windows-1251', 'Иванов Москва Ольга Київ'],
  ['windows-1253', 'Αθήνα Μαρία Νίκος'],
  ['windows-1254', 'İstanbul Yılmaz Şahin'],
  ['windows-1255', 'ירושלים כהן חיפה'],
  ['shift_jis', '東京 さくら 高橋'],
  ['gbk', '北京 王伟 深圳'],
  ['euc-kr', '서울 김민준 부산'],
] as const

const tables = fc.constantFrom(...NAMES).chain(([encoding, names]) =>
  fc.record({
    encoding: fc.constant(encoding),
    rows: fc.array(
      fc.tuple(fc.constantFrom(...names.split(' ')), fc.bigInt({ min: -(10n ** 19n), max: 10n ** 19n })),
      {
        minLength: 2,
      },
    ),
    locale: fc.constantFrom('en-US', 'de-DE', 'de-CH', 'sv-SE'),
    delimiter: fc.constantFrom(',', ';', '\t'),
    hasUnits: fc.boolean(),
  }),
)

it.each(listSeeds(2))('gives the saved values, at once or after its choices, with seed %i', async (seed) => {
  const property = fc.asyncProperty(tables, async ({ encoding, rows, locale, delimiter, hasUnits }) => {
    const format = new Intl.NumberFormat(locale)
    const decimalMark = format.format(0.5).charAt(1)
    // Only Unicode has the minus sign of Swedish.
    const write = (amount: bigint) =>
      `${format.format(amount)}${decimalMark}50`.replace('−', encoding.startsWith('utf') ? '−' : '-')
    const cells = [
      ['name', 'amount'],
      ...(hasUnits ? [['', 'EUR']] : []),
      ...rows.map(([name, amount]) => [name, write(amount).replaceAll(/\s/g, ' ').replaceAll('’', "'")]),
    ]
    const content = iconv.encode(Papa.unparse(cells, { delimiter }), encoding, {
      addBOM: encoding === 'utf-16le',
    })
    const rightChoices = { encoding, secondRow: 'units', decimalMark }
    const chosen = {}
    for (const [option, value] of Object.entries(rightChoices))
      if ((await choicesOf('a.csv', content, chosen)).includes(`${option} ${value}`))
        Object.assign(chosen, { [option]: value })
    expect((await read('a.csv', content, chosen)).values).toEqual(
      rows.map(([name, amount]) => `{"name":"${name}","amount":${amount}.50}`),
    )
  })
  await fc.assert(property, { seed, numRuns: 40 })
})

it.each([
  ['windows-1252', iconv.encode('id;name\n1;Müller aus Köln\n', 'windows-1252'), 'Müller'],
  ['windows-1251', iconv.encode('id;name\n1;Иванов из города Москва\n', 'windows-1251'), 'Иванов'],
  ['utf-8', Buffer.concat([Buffer.from('id;name\n1;Иванов из Москвы\n2;'), Buffer.of(0xfc, 10)]), 'Иванов'],
])('offers %s, with an example', async (value, content, word) => {
  const choices = await read('a.csv', content).then(() => [], listChoices)
  expect(choices).toContainEqual({ option: 'encoding', value, label: expect.stringContaining(word) })
})

it.each([
  ['Windows-1252', Buffer.from('a\nMühle\n', 'latin1'), 'Mühle'],
  ['UTF-8 with a NUL', Buffer.from('a\nMühle\0\n'), 'Mühle\0'],
])('continues a stored copy that began as %s', async (_, content, value) => {
  expect((await read('a.txt', content, { layoutVersion: 5, rowCount: 1 })).values).toEqual([value])
})

describe('a column of digits', () => {
  const table = (separator: string, values: string) =>
    Papa.unparse([['id', 'n'], ...values.split('|').map((value) => ['a', value])], { delimiter: separator })

  it.each([
    [',', '1,250.50|7', 1250.5],
    [',', '1,250,000|35,000', 1_250_000],
    [',', '1.250,50|7', 1250.5],
    [',', '1.250|7', 1.25],
    [';', '1,250|0,750', 1.25],
    [';', '−5|7', -5],
    [',', '.097|-.5|7', 0.097],
    [',', '1.10|1.1|1.9', '1.10'],
    [',', '9.50|10|12.5|10.0', 9.5],
    [',', '9.50|9.5|9.05', 9.5],
    [';', '192.168.100.200', '192.168.100.200'],
    [';', '49 301 234', '49 301 234'],
    [',', '01,250.50', '01,250.50'],
  ])('separated by %s reads %s as %j', async (separator, values, first) => {
    expect(JSON.parse((await read('a.csv', table(separator, values))).values[0] ?? '').n).toBe(first)
  })

  it.each([
    ['\t', '1,200|7', ['.', ',']],
    [';', '1.200', ['.', ',']],
    [',', '1,5|2,25', [',']],
    [',', '100,200,300', ['.']],
  ])('separated by %j is refused with %s', async (separator, values, marks) => {
    const content = table(separator, values)
    expect(await choicesOf('a.csv', content)).toEqual([
      ...marks.map((mark) => `decimalMark ${mark}`),
      'columnType n=text',
    ])
    expect((await read('a.csv', content, { types: [{ name: 'n', type: 'text' }] })).values[0]).toBe(
      `{"id":"a","n":"${values.split('|')[0]}"}`,
    )
  })

  it.each([
    ['.', '1200'],
    [',', '1.200'],
  ] as const)('follows the decimal mark %s', async (decimalMark, json) => {
    expect((await read('a.csv', table(';', '1,200'), { decimalMark })).values).toEqual([
      `{"id":"a","n":${json}}`,
    ])
  })
})

it.each([
  ['units', ['{"Item":"a","Sale":1}', '{"Item":"b","Sale":2}']],
  ['names', ['{"id":"a","price":1}', '{"id":"b","price":2}']],
  ['data', ['{"Item":"id","Sale":"price"}', '{"Item":"a","Sale":"1"}', '{"Item":"b","Sale":"2"}']],
] as const)('reads a second row of words as %s', async (secondRow, values) => {
  const content = 'Item,Sale\nid,price\na,1\nb,2\n'
  expect(await choicesOf('a.csv', content)).toContain(`secondRow ${secondRow}`)
  expect((await read('a.csv', content, { secondRow })).values).toEqual(values)
})

it.each([
  ['a missing number', 'id,n\na,n/a\nb,1\nc,2\n'],
  ['one word beside numbers', 'id,n\n1,many\n2,1\n3,2\n'],
  ['the payloads of an export', 'key;value\nk;hello\na;1,200\nb;2,200\n'],
])('asks nothing about %s', async (_, content) => {
  expect((await read('a.csv', content)).values).toHaveLength(3)
})

it.each([
  ['appVersion', '1.10\n1.9', '"1.10"'],
  ['version', '1.2.2024\n3.1.2100', '"1.2.2024"'],
  ['version', '1\n2', '1'],
  ['conversion', '1.10\n1.9', '1.10'],
  ['price', '1.10\n1.1', '1.10'],
])('reads the column %s with %j as %s', async (name, values, json) => {
  expect((await read('a.csv', `${name}\n${values}\n`)).values[0]).toBe(`{"${name}":${json}}`)
})

describe('empty rows', () => {
  it.each([
    ['item,price\na,1\n\n\norder,qty\no-1,2\n', 5],
    ['item,price\na,1\n,\nOrders,\norder,buyer\no-1,Jo\n', 5],
    ['item,city\na,Rome\n\norder,qty\no-1,2\no-2,3\n', 4],
    ['item,city\na,Rome\n\nid,name\no-1,Jo\n', 4],
    [`item,price\n${`${'a'.repeat(999)},1\n`.repeat(1_100)}\norder,qty\no-1,2\n`, 1_103],
  ])('before a second table are refused (%#)', async (content, line) => {
    await expect(read('a.csv', content)).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringMatching(`^Line ${line} .*second table`),
    })
  })

  it('before a second table of a sheet are refused', async () => {
    const rows = [['item', 'price'], ['a', 1], [], ['order', 'qty'], ['o-1', 2]]
    await expect(read('a.xlsx', createWorkbook([rows]))).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringMatching(/Line 4 .*header/),
    })
  })

  it.each([
    'item,price\na,1\n\nb,2\nc,3\n',
    'item,price\na,1\n\nb,n/a\nc,3\n',
    'item,city\na,Rome\n\nb,Oslo\nc,Bern\n',
    'item,price\n\na,1\n\nb,free\n\nc,3\n',
    'item,price\n"a\na",1\nb,free\nc,3\n',
  ])('inside the table %j are skipped', async (content) => {
    expect((await read('a.csv', content)).values).toHaveLength(3)
  })
})

it('continues a copy of layout version 4 with the same rows and types', async () => {
  const content = Buffer.from('name;kg;n\n;kg;1,250.50\n\xe8;1;2\n\xe8;2;3\n', 'latin1')
  expect((await read('a.csv', content, { layoutVersion: 4, rowCount: 2 })).values).toEqual([
    '{"name":"è","kg":"2","n":"3"}',
  ])
  expect((await read('a.csv', 'id,n\n,kg\na,1\nb,2\n', { layoutVersion: 4, rowCount: 2 })).values).toEqual([
    '{"id":"b","n":"2"}',
  ])
})

describe('a column as a spreadsheet displays it', () => {
  const table = (values: string) =>
    `id;n\n${values.replaceAll(/[^|]+\|?/g, (value) => `a;${value.replace('|', '')}\n`)}`
  const readColumn = async (...args: Parameters<typeof read>) =>
    (await read(...args)).values.map((value) => value?.slice('{"id":"a","n":'.length, -1)).join('|')

  it.each([
    ['$9,007,199,254,740,993.10|-$3|($0.50)', '9007199254740993.10|-3|-0.50'],
    ['1.250,50 €|3,75- €', '1250.50|-3.75'],
    ['１２.５|(3.75)|2-', '12.5|-3.75|-2'],
    ['4 Mar 2024|Nov 22, 2024 1:05 PM', '"2024-03-04"|"2024-11-22T13:05"'],
    ['3/4/2024|22/11/2024', '"2024-04-03"|"2024-11-22"'],
  ])('reads %s as %s', async (values, json) => {
    expect(await readColumn('a.csv', table(values))).toBe(json)
  })

  it.each([
    '(555) 123',
    '(555)|123',
    '12-|13',
    '(1.2)|(1.3)',
    '$007',
    '2024.03.04',
    '31.02.2024',
    '13/1/2024|1/13/2024',
    '4 Mar 2024 10:00 GMT',
  ])('keeps %s as text', async (values) => {
    expect(await readColumn('a.csv', table(values))).toBe(`"${values.replaceAll('|', '"|"')}"`)
  })

  it('asks about several currencies, and about the order of day and month', async () => {
    await expect(read('a.csv', table('$1|€2'))).rejects.toThrow('“€2” in line 3')
    expect(await readColumn('a.csv', table('$1|€2'), { types: [{ name: 'n', type: 'number' }] })).toBe('1|2')
    const dates = table('01/02/2024')
    expect(await choicesOf('a.csv', dates)).toEqual(['dateOrder day', 'dateOrder month', 'columnType n=text'])
    expect(await readColumn('a.csv', dates, { dateOrder: 'month' })).toBe('"2024-01-02"')
    expect(await readColumn('a.csv', dates, { types: [{ name: 'n', type: 'text' }] })).toBe('"01/02/2024"')
    expect(await readColumn('a.csv', dates, { layoutVersion: 4 })).toBe('"01/02/2024"')
  })

  it('does not call a converted date text', async () => {
    expect((await read('a.csv', table('4 Mar 2024'))).types).toContainEqual({ name: 'n', type: 'date' })
  })

  it('converts the timestamp of a record, but not its key or value', async () => {
    const { rows } = await read('a.csv', 'key,value,timestamp\n4.3.2024,$5,4 Mar 2024\n')
    expect(rows).toMatchObject([{ key: '4.3.2024', value: '$5', timestampMs: Date.UTC(2024, 2, 4) }])
  })

  it('finds the sheet behind a cover, and numbers in its text cells', async () => {
    const cover = [['Exported today'], ['Do not edit']]
    const sheet = (...cells: (string | number)[]) => [['id', 'n'], ...cells.map((cell) => ['a', cell])]
    expect(await readColumn('a.xlsx', createWorkbook([cover, sheet(1.125, '19,99')]))).toBe('1.125|19.99')
    expect(await readColumn('a.xlsx', createWorkbook([sheet('12', '13')]))).toBe('"12"|"13"')
    expect(await choicesOf('a.xlsx', createWorkbook([sheet('1.10', '1.2')]))).toEqual([
      'columnType n=number',
      'columnType n=text',
    ])
  })
})

it.each([
  ['a.csv', '```csv\nid,n\na,1\n```\n', '{"id":"a","n":1}'],
  ['a.json', '```json\n[{"n":1}]\n```', '{"n":1}'],
  ['a.json', '[{\n  "n": NaN\n}]', expect.stringMatching(/Line 2 .* NaN or Infinity/)],
  ['a.json', '{"n":2,"all":[{"a":1},\n{"a":2}],"b":1}', '{"n":2,"all":[{"a":1},{"a":2}],"b":1}'],
  ['a.json', '{\n"n": 1,\n"all": [\n{"a":1}\n]\n}', '{"n":1,"all":[{"a":1}]}'],
  ['a.ndjson', '{"n":1},', expect.stringContaining('a comma after the last value')],
  ['a.ndjson', '{"n":"a,', expect.stringContaining('truncated')],
])('reads %s with %j, or names the cause', async (name, content, value) => {
  expect((await read(name, content)).values).toEqual([value])
})

/** Returns a workbook with these sheets of rows. A string is a text cell. */
function createWorkbook(sheets: readonly (readonly (string | number)[])[][]): Buffer {
  const forSheets = (write: (index: number) => string) => sheets.map((_, index) => write(index)).join('')
  const toCell = (cell: string | number) =>
    `<c t="${typeof cell === 'string' ? 'str' : 'n'}"><v>${cell}</v></c>`
  const parts = [
    [
      'workbook.xml',
      `<workbook><sheets>${forSheets((id) => `<sheet name="S${id}" r:id="${id}"/>`)}</sheets></workbook>`,
    ],
    [
      '_rels/workbook.xml.rels',
      `<Relationships>${forSheets((id) => `<Relationship Id="${id}" Type="/worksheet" Target="${id}.xml"/>`)}</Relationships>`,
    ],
    ...sheets.map((rows, id) => [
      `${id}.xml`,
      `<worksheet>${rows.map((row) => `<row>${row.map(toCell).join('')}</row>`).join('')}</worksheet>`,
    ]),
  ]
  return Buffer.from(
    zipSync(Object.fromEntries(parts.map(([name, text = '']) => [`xl/${name}`, strToU8(text)]))),
  )
}

describe('an apostrophe before a formula', () => {
  const texts = fc
    .string({ unit: fc.constantFrom("'", "'", '=', '+', '-', '@', 'a'), maxLength: 4 })
    .map((start) => `${start}x`)

  it.each(listSeeds(1))('gives the written texts, or asks what it means, seed %i', (seed) =>
    fc.assert(
      fc.asyncProperty(
        texts,
        fc.array(texts, { minLength: 1, maxLength: 3 }),
        fc.boolean(),
        async (name, cells, isRaw) => {
          const escapeFormulae = !isRaw && /^'*[=+\-@]/
          const rows = [['id', name], ...cells.map((cell) => ['a', cell])]
          const csv = Papa.unparse(rows, { escapeFormulae })
          const choices = await choicesOf('a.csv', csv, { hasHeader: true })
          expect(choices).toEqual(/,"?'+[=+\-@]/.test(csv) ? ['apostrophes remove', 'apostrophes keep'] : [])
          const apostrophes = choices.length === 0 ? undefined : isRaw ? 'keep' : 'remove'
          const { values } = await read('a.csv', csv, { hasHeader: true, apostrophes })
          expect(values).toEqual(cells.map((cell) => JSON.stringify({ id: 'a', [name]: cell })))
        },
      ),
      { seed, numRuns: 15 },
    ),
  )

  it('is read as before by a copy that an earlier release has started', async () => {
    expect((await read('a.csv', "id,'@n\na,'=1\n", { layoutVersion: 5 })).values).toEqual([
      `{"id":"a","'@n":"=1"}`,
    ])
  })
})
