/**
 * Opens every route with live data, in two sizes and both themes, and looks for clipped controls and axe findings.
 * Set LOUPE_SCREENSHOTS to
 * take the screenshots for the README.
 */
import fs from 'node:fs'
import path from 'node:path'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { findViolations } from '../screens/accessibility.ts'
import { findClippedControls } from '../screens/clipping.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'
import { createConnector, mirrorToStandby, runSql } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })
test.use({ brokerCount: 3, hasDemo: true, sampleSeconds: 2 })

/** Each entry contains the name of a screen, its route, and a text that appears when its data has loaded. */
const SCREENS = [
  ['overview', '#/c/local/overview', 'clicks'],
  ['topics', '#/c/local/topics', 'orders.dead-letters'],
  ['messages', '#/c/local/topics/orders?tab=messages', 'orderId'],
  ['partitions', '#/c/local/topics/orders?tab=partitions', 'Leader'],
  ['configuration', '#/c/local/topics/orders?tab=configuration', 'retention.ms'],
  ['produce', '#/c/local/topics/orders?tab=messages&produce=true', 'Timestamp set on send'],
  ['groups', '#/c/local/groups', 'click-analytics'],
  ['group', '#/c/local/groups/click-analytics', 'clicks'],
  ['clients', '#/c/local/clients', 'demo-payments'],
  ['audit', '#/c/local/clients?view=audit', 'Account for every record'],
  ['client', '#/c/local/clients/demo-payments', 'Records per batch'],
  ['brokers', '#/c/local/brokers', '127.0.0.1'],
  ['replica-map', '#/c/local/brokers?view=map', 'preferred'],
  ['events', '#/c/local/brokers?view=events', 'Loupe checks the cluster'],
  ['transactions', '#/c/local/brokers?view=transactions', 'Only open'],
  ['quorum', '#/c/local/brokers?view=quorum', 'transaction.version'],
  ['schemas', '#/c/local/schemas', 'shop.Money'],
  ['schema', '#/c/local/schemas/shop.Money', 'cents'],
  ['evolve', '#/c/local/schemas/shop.Money?tab=evolve', 'No changes yet'],
  ['local-cluster', '#/local-cluster', 'Broker 1'],
  ['activity', '#/activity', 'changes made with Loupe'],
  ['settings', '#/settings', 'Theme'],
  ['welcome', '#/welcome', 'Loupe'],
  ['data-flow', '#/c/local/data-flow', 'BY_CUSTOMER'],
  ['metrics', '#/c/local/metrics', 'Sampled at'],
  ['alerts', '#/c/local/metrics?view=alerts', 'Tiered storage fails'],
  ['statistics', '#/c/local/topics/orders?tab=statistics', 'records'],
  ['dead-letters', '#/c/local/topics/orders.dead-letters/dead-letters', 'sent back'],
  ['balancer', '#/c/local/brokers?view=balancer', 'Throttle'],
  ['my-access', '#/c/local/my-access', 'This cluster allows everything'],
  ['acls', '#/c/local/acls', 'Every client may'],
  ['config-as-code', '#/c/local/configuration', 'No files are open'],
  ['compare', '#/c/local/configuration?view=compare', 'Choose a source'],
  ['copy', '#/c/local/copy/new', 'Choose the source topic'],
  ['connect', '#/c/local/connect', 'orders-file'],
  ['connector', '#/c/local/connect/orders-file', 'Running'],
  ['new-connector', '#/c/local/new-connector', 'Postgre'],
  ['mirror', '#/c/local/mirrors/local-cluster-to-standby-source', 'Group offsets'],
  ['new-mirror', '#/c/local/new-mirror', 'Checks'],
  ['streams', '#/c/local/streams', 'BY_CUSTOMER'],
  ['query', '#/c/local/streams/CTAS_BY_CUSTOMER_1', 'Hold the rows'],
  ['new-stream', '#/c/local/streams/new/clicks', 'KAFKA_TOPIC'],
  ['dry-run', '#/c/local/dry-run/1', 'Dry run'],
  ['sql', '#/c/local/sql', 'Run an example'],
  ['sql-query', '#/c/local/sql/2', 'Run an example'],
  ['sql-example', '#/c/local/sql-example', 'wallet'],
  ['experiments', '#/experiments', 'acks'],
  ['manual', '#/manual/guides.health', 'check_health'],
] as const

const VIEWS = [
  [1280, 720, 'light'],
  [1280, 720, 'dark'],
  [1440, 900, 'dark'],
  [1440, 900, 'light'],
] as const

test('waits for demo data', async ({ loupe }) => {
  test.slow()
  await waitForLocalCluster(loupe.page)
  const schema = '{"type":"record","name":"Money","fields":[{"name":"cents","type":"long"}]}'
  await registerSchema(await readRegistryUrl(loupe.page), 'shop.Money', { schema })
  await runSql(
    loupe.page,
    `CREATE STREAM orders (customer STRING) WITH (KAFKA_TOPIC = 'orders', VALUE_FORMAT = 'JSON');
    CREATE TABLE by_customer AS SELECT customer, COUNT(*) AS n FROM orders WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY customer;`,
  )
  await createConnector(loupe.page, 'orders-file', {
    'connector.class': 'FileStreamSink',
    topics: 'orders',
    file: path.join(loupe.dataDirectory, 'connect', 'files', 'out.txt'),
    'key.converter': 'StringConverter',
    'value.converter': 'StringConverter',
  })
  await mirrorToStandby(loupe.page)
})

test('has a screen for every route of the sources', () => {
  const sources = fs
    .globSync('renderer/{navigation,domain,features}/**/!(*.test).{ts,tsx}')
    .map((file) => fs.readFileSync(file, 'utf8'))
  const routes = Array.from(
    sources.join().matchAll(/name: '\w+',\s+path: '(\/.*?)'/g),
    ([, route = '']) => route,
  )
  const isOpened = (route: string) =>
    SCREENS.some(([, url]) => new RegExp(`^#${route.replace(/\$\w+/g, '[^/]+')}($|\\?)`).test(url))
  expect(routes).toContain('/settings')
  expect(routes.filter((route) => !isOpened(route))).toEqual([])
})

test('no screen has a clipped control or a serious accessibility violation', async ({ loupe: { page } }) => {
  test.setTimeout(SCREENS.length * scaleTimeout(15_000))
  for (const [name, route, loadedText] of SCREENS) {
    await goToRoute(page, route)
    await expect.soft(page.getByText(loadedText).first(), name).toBeVisible()
    await page.waitForTimeout(700) // some cell values load after their rows appear
    for (const [index, [width, height, theme]] of VIEWS.entries()) {
      await page.setViewportSize({ width, height })
      await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' })
      await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', theme)
      await expect
        .configure({ soft: true })
        .poll(() => findClippedControls(page), {
          message: `${name} at ${width}`,
          timeout: scaleTimeout(2_000),
        })
        .toEqual([])
      await saveScreenshot(page, `${name}-${theme}${width === 1440 ? '' : '-small'}`)
      // axe is slow, so it sees each size and each theme once.
      if (index % 2 === 0) expect.soft(await findViolations(page), `${name}, ${theme}`).toEqual([])
    }
  }
})
