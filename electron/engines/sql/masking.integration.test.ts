/** Runs each statement with and without masking. The masked result is equal, apart from placeholders, or it is refused. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { toAssistantId } from '#contract/values'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
  const random = new SeededRandom(1)
  const drawEmail = () => `user${random.below(12)}@example.org`
  const toRecord = (key: string, value: object) => ({
    key: Buffer.from(key),
    value: Buffer.from(JSON.stringify(value)),
  })
  const customers = Array.from({ length: 40 }, (_, id) => {
    const email = drawEmail()
    const phone = id % 3 === 0 ? null : 4_917_000_000 + random.below(5)
    return toRecord(email, {
      id,
      email,
      phone,
      emails: [email, drawEmail()],
      city: `c${id % 4}`,
      address: { zip: id },
      mobile: id % 2 ? '' : '1',
    })
  })
  const orders = Array.from({ length: 60 }, (_, id) =>
    toRecord(`o-${id}`, {
      id,
      total: random.below(100),
      contact: { email: drawEmail() },
      details: JSON.stringify({ email: drawEmail(), channel: id % 2 === 0 ? 'web' : 'app' }),
      note: id % 5 === 0 ? `refund to ${drawEmail()}` : 'paid',
      attributes: [
        { key: 'server.address', value: { stringValue: `host-${id % 3}` } },
        { key: 'http.route', value: { stringValue: `/r${id % 2}` } },
      ],
    }),
  )
  await app.fillTopic('customers', customers)
  await app.fillTopic('orders', orders)
  await app.fillTopic(
    'metrics',
    ['orders_total', 'emails_sent', 'password_resets'].map((metric, value) =>
      JSON.stringify({ metric, value }),
    ),
  )
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

const runMasked = (text: string) => app.run(text, { connectionId: toAssistantId(app.connectionId) })
const ATTRIBUTES = 'FROM orders, unnest(attributes) t(a)'

it.each([
  'SELECT count(DISTINCT email), count(DISTINCT phone), count(phone), count(DISTINCT _key) FROM customers',
  'SELECT count(*) FROM customers WHERE phone IS NULL',
  'SELECT count(*) FROM customers WHERE _key = email',
  'SELECT sum(total) FROM orders o JOIN customers c ON o.contact.email = c.email',
  'SELECT count(*) FROM orders WHERE contact.email IN (SELECT email FROM customers WHERE id < 5)',
  'SELECT max(n) FROM (SELECT email AS who, count(*) AS n FROM customers GROUP BY ALL ORDER BY n DESC, who LIMIT 3) WHERE n > 1',
  'SELECT count(*) FROM (SELECT email FROM customers UNION SELECT contact.email FROM orders)',
  'SELECT count(*) FROM (FROM customers QUALIFY row_number() OVER (PARTITION BY email ORDER BY id) = 1)',
  'SELECT count(DISTINCT e) FROM (SELECT unnest(emails) AS e FROM customers)',
  "SELECT count(DISTINCT details ->> 'email') FROM orders WHERE details ->> 'channel' = 'web'",
  "SELECT count(*) FROM orders WHERE details.channel = 'web' AND _key = 'o-2'",
  `SELECT a.value.stringValue, count(*) ${ATTRIBUTES} WHERE a.key = 'http.route' GROUP BY 1 ORDER BY 1`,
  `SELECT count(*) ${ATTRIBUTES} WHERE a.key = 'http.route' AND a.value.stringValue = '/r1'`,
  `SELECT count(DISTINCT a.value.stringValue) ${ATTRIBUTES}`,
  'SELECT count(DISTINCT e) FROM customers, unnest(emails) t(e)',
  'SELECT count(*) FROM customers JOIN (SELECT contact.email FROM orders) USING (email)',
  `SELECT count(*) ${ATTRIBUTES} WHERE a.value.stringValue LIKE '/r1%' AND a.key = 'http.route'`,
  "SELECT count(*) FROM customers WHERE mobile IS NULL OR mobile = ''",
  'SELECT sum(address.id), count(DISTINCT address.address) FROM customers address',
  'SELECT sum(value) FROM metrics',
])('gives the same rows for %s', async (text) => {
  const { rows, caveats } = await runMasked(text)
  expect(rows).toEqual((await app.run(text)).rows)
  expect(caveats.filter(({ effect }) => effect !== 'advice')).toEqual([])
})

it.each([
  "SELECT count(*) FROM customers WHERE email = 'user1@example.org'",
  "SELECT count(*) FROM customers WHERE email = 'nobody@example.org'",
  "SELECT count(*) FROM customers WHERE _key = 'user1@example.org'",
  "SELECT count(*) FROM (SELECT email AS who FROM customers) WHERE who LIKE '%.org'",
  "SELECT split_part(email, '@', 2), count(*) FROM customers GROUP BY 1",
  "SELECT count(*) FROM orders WHERE details ->> 'email' IN ('a', 'b')",
  "SELECT count(*) FROM customers WHERE list_contains(emails, 'user1@example.org')",
  'SELECT id FROM customers ORDER BY email LIMIT 1',
  "SELECT count(*) FROM orders WHERE contact['email'] = 'a'",
  "SELECT count(*) FROM customers, unnest(emails) t(e) WHERE e = 'a'",
  'SELECT max(length(email)) FROM customers',
  'SELECT count(*) FROM customers WHERE email = city',
  `SELECT count(*) ${ATTRIBUTES} WHERE a.value.stringValue = 'host-1'`,
])('refuses %s', async (text) => {
  await expect(runMasked(text)).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('Masking'),
  })
})

it('finds the records of a placeholder, which the user’s own masking does not share', async () => {
  const first = 'SELECT email FROM customers WHERE id = 0'
  const count = (rows: readonly (readonly unknown[])[]) =>
    `SELECT count(*) FROM customers WHERE email = '${String(rows[0]?.[0])}'`
  const [plain, masked] = [await app.run(first), await runMasked(first)]
  expect(masked.rows).toEqual([[expect.stringMatching(/^••••[\w-]{12}$/)]])
  expect((await runMasked(count(masked.rows))).rows).toEqual((await app.run(count(plain.rows))).rows)
  await app.services.settings.update({ isMasking: true }, CALL_CONTEXT)
  expect((await app.run(first)).rows).not.toEqual(masked.rows)
  await app.services.settings.update({ isMasking: false }, CALL_CONTEXT)
})

it('marks a condition on texts of which masking hides a part', async () => {
  expect(await runMasked("SELECT count(*) FROM orders WHERE note LIKE 'refund%'")).toMatchObject({
    rows: [['12']],
    caveats: expect.arrayContaining([expect.objectContaining({ code: 'masked', effect: 'approximate' })]),
  })
})

it.each(['address.zip = 1', 'c.address.zip IS NULL'])('refuses the path in %s', async (text) => {
  await expect(runMasked(`SELECT count(*) FROM customers c WHERE ${text}`)).rejects.toThrow('as a whole')
})
