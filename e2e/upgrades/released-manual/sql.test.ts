/** Runs the SQL and the scripts of the released manual with the current command, on topics with the fields that they name. */
import { quote } from 'shlex'
import { beforeAll, expect } from 'vitest'
import { scaleTimeout } from '#broker/testing/time-limits'
import { describeManual, itKeeps, listBlocks, listSpans, readBlock } from './manual.ts'
import { UserShell } from './user-shell.ts'

const ORDER = {
  id: 1,
  customer: 'ann',
  customer_id: 7,
  total: 120,
  totalCents: 12_000,
  currency: 'EUR',
  address: { city: 'Bern' },
  lines: [{ quantity: 11 }],
}
const TAGGED = ['{"tags":"vip","line":{"sku":"lamp"}}', '{"tags":["new"],"line":[{"sku":"desk"}]}']
/** The result for the first record of `TAGGED`, by the expressions of the section on fields that are sometimes lists. */
const LIST_RESULTS = {
  "list_contains(tags, 'vip')": 'true',
  'unnest(tags)': 'vip',
  'length(tags)': '1',
  'tags[1]': 'vip',
  'tags::VARCHAR': 'vip',
}

describeManual('the SQL and the scripts of the released manual', () => {
  const shell = new UserShell()
  const query = (text: string) =>
    shell.read(
      `loupe sql ${quote(text)} --format csv${text.includes(':currency') ? ' --param currency=EUR' : ''}`,
    )

  beforeAll(async () => {
    await shell.startCluster('--brokers 1')
    await shell.read(`
      loupe topics create orders customers tagged packed --partitions 4 --yes
      echo 'ann:${JSON.stringify(ORDER)}' | loupe produce orders --key-separator : --header source=web --yes
      echo '{"id":7,"country":"FR"}' | loupe produce customers --yes
      printf '%s\\n' ${TAGGED.map(quote).join(' ')} | loupe produce tagged --partition 0 --yes
      echo '{"a":1}' > a.json; printf 'a,b\\n1,2\\n' > prices.csv
      mkdir -p sales/2026; loupe export-records orders sales/2026/orders.parquet`)
  }, scaleTimeout(120_000))

  // A statement inside a sentence is whole if it has a table, and no placeholder.
  const spans = listSpans(/^(?:SELECT [^…]*)?FROM (?!ONLY)[^…;]*$/)
  for (const example of [...listBlocks(/^sql$/, ['guides/sql', 'reference/sql']), ...spans])
    itKeeps('runs', example, async () => {
      const rows = await query(example.text)
      // The topic is too small for these offsets, and only the app samples metrics.
      if (!/BETWEEN|kafka\.metrics/.test(example.text)) expect(rows.trim()).not.toBe('')
    })

  for (const [text, result] of Object.entries(LIST_RESULTS))
    itKeeps('runs', { page: 'reference/sql', text }, async () =>
      expect((await query(`SELECT ${text} FROM tagged ORDER BY _offset`)).split(/\r?\n/)[0]).toBe(result),
    )

  const itRunsBlock = (page: string, language: string, task: (text: string) => Promise<unknown>) => {
    const text = readBlock(page, language)
    itKeeps('runs', { page, text }, () => task(text))
  }

  itRunsBlock('guides/streaming-sql', 'sql', async (text) => {
    const { waitFor, stop } = shell.start(`loupe ksql ${quote(text)} --format json --yes`)
    await waitFor(/"CENTS":12000/).finally(stop)
  })

  itRunsBlock('reference/streaming-functions', 'js', (text) => {
    shell.project.write('functions/own.js', text)
    shell.project.write(
      'own.sql',
      `--@test: calls a function of the user
      CREATE STREAM mails (address STRING) WITH (KAFKA_TOPIC = 'mails', VALUE_FORMAT = 'JSON');
      CREATE STREAM domains AS SELECT DOMAIN_OF(address) AS domain FROM mails;
      INSERT INTO mails VALUES ('ann@shop');
      ASSERT VALUES domains (domain) VALUES ('shop');`,
    )
    return shell.read('loupe ksql test own.sql --functions functions')
  })

  itRunsBlock('reference/filters', 'js', async (text) =>
    expect(await shell.read(`loupe consume orders --where ${quote(text)} --format raw`)).toContain('Bern'),
  )

  itRunsBlock('guides/decoders', 'js', async (text) => {
    shell.project.write('packed.js', text)
    await shell.read(`echo '{"id":7,"name":"Ann"}' | loupe produce packed --value-decoder packed.js --yes`)
    const [record] = (await shell.read('loupe consume packed --value-decoder packed.js --format json')).split(
      '\n',
    )
    expect(JSON.parse(record ?? '').value).toEqual({ id: 7, name: 'Ann' })
  })
})
