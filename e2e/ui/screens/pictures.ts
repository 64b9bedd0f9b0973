/** The pictures of the README and the manual, and the way to each of them in an app with a fresh demo shop. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, type Page } from '@playwright/test'
import type { KafkaClient } from '#broker/client'
import { streamsGroupHeartbeat } from '#broker/protocol/generated/streams-group-heartbeat'
import { STREAMS_JOIN } from '#broker/testing/streams-topology'
import { openBackend } from '../../../electron/cli/connection/backend.ts'
import {
  fillCluster,
  grant,
  saveConnection,
  startLoupeListeners,
  TEAM_RULES,
} from '../../../electron/testing/rights/shared-cluster.ts'
import { withKafkaClient } from './kafka-client.ts'
import { readBrokerAddress } from './local-cluster.ts'
import { goTo, goToRoute, openView } from './shell.ts'
import { mirrorToStandby } from './workloads.ts'

/** Charts and rates need a past. */
export const WARM_UP_MS = 55_000

const TOPIC_FILE = [
  ['returns', 3, 604_800_000],
  ['refunds', 6, 2_592_000_000],
]
  .map(
    ([name, partitions, retentionMs]) =>
      `apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: ${name}\nspec:\n  partitions: ${partitions}\n  config:\n    retention.ms: ${retentionMs}\n`,
  )
  .join('---\n')

interface PicturedApp {
  readonly dataDirectory: string
  /** Ends after the last picture. */
  readonly resources: AsyncDisposableStack
}

/** The name of a picture ends with its theme. Each one finds the app as the one before has left it. */
export const PICTURES: Readonly<Record<string, (page: Page, app: PicturedApp) => Promise<void>>> = {
  'welcome-light': async (page) => {
    await page.getByRole('link', { name: 'connectors and a streaming query' }).click()
    await page.getByText('DEMO_TAKINGS').first().waitFor()
    await goToRoute(page, '#/welcome')
    await page.waitForTimeout(WARM_UP_MS)
  },
  'overview-light': (page) => goTo(page, 'Overview'),
  'data-flow-light': (page) => goTo(page, 'Data flow'),
  'client-dark': async (page) => {
    await goToRoute(page, '#/c/local/clients/demo-payments')
    await page.getByRole('radio', { name: '1 min', exact: true }).click()
    await page
      .getByRole('row', { name: /Produce/ })
      .first()
      .click()
  },
  'stream-query-dark': async (page) => {
    await goTo(page, 'Streams')
    await page.getByRole('link', { name: 'DEMO_TAKINGS' }).first().click()
  },
  'connector-light': (page) => goToRoute(page, '#/c/local/connect/warehouse-deliveries'),
  'records-table-light': async (page) => {
    await goToRoute(page, '#/c/local/topics/payments')
    const openMenu = (name: RegExp) =>
      page.getByRole('columnheader', { name }).getByRole('button', { name: 'Column menu' }).click()
    await openMenu(/^amount/)
    await page.getByRole('menuitem', { name: 'Sort descending' }).click()
    await openMenu(/^method/)
  },
  'messages-light': async (page) => {
    await goToRoute(page, '#/welcome')
    await page.getByRole('link', { name: 'Find a record' }).click()
    await page
      .getByRole('grid', { name: 'Records of orders' })
      .getByText(/^c-\d+$/)
      .nth(2)
      .click()
  },
  'produce-light': async (page) => {
    await page.keyboard.press('Escape')
    await goToRoute(page, '#/c/local/topics/customers?tab=messages&produce=true')
    await page
      .getByRole('combobox', { name: 'Key' })
      .or(page.getByRole('textbox', { name: 'Key' }))
      .first()
      .fill('c-0042')
    await page.locator('.produce .monaco-editor').click()
    await page.keyboard.insertText('{"name": "Ada Lovelace", "country": "GB"}')
    await page.getByRole('button', { name: /^Send/ }).first().click()
  },
  'reset-light': async (page) => {
    await goToRoute(page, '#/c/local/groups/order-fulfilment?view=reset')
    await page.getByRole('radio', { name: 'Time' }).click()
    await page.keyboard.type('30 s ago\n')
  },
  'audit-light': async (page) => {
    await goToRoute(page, '#/c/local/clients?view=audit')
    await page.getByLabel('Input topics').first().fill('orders')
    await page.getByLabel('Output topics').first().fill('shipments')
    await page.getByRole('textbox', { name: 'Match' }).fill('orderId')
    await page.keyboard.press('Enter')
    await page
      .getByRole('row', { name: /orders/ })
      .first()
      .waitFor()
  },
  'reproduce-light': async (page) => {
    await goToRoute(page, '#/c/local/groups/order-fulfilment?tab=stuck')
    await page.getByRole('button', { name: 'Reproduce locally…' }).last().click()
    await page.getByRole('table', { name: 'Fields of the record' }).waitFor()
  },
  'dead-letters-light': (page) => goToRoute(page, '#/c/local/topics/orders.dead-letters/dead-letters'),
  'sql-light': async (page) => {
    await goToRoute(page, '#/c/local/sql-example')
    await page.getByText('wallet').first().waitFor()
  },
  'group-dark': (page) => goToRoute(page, '#/c/local/groups/click-analytics'),
  'metrics-light': (page) => goToRoute(page, '#/c/local/metrics'),
  'replica-map-light': (page) => openPage(page, '#/c/local/brokers', 'Replica map'),
  'balancer-light': (page) => openView(page, 'Balancer'),
  'faults-light': (page) => openPage(page, '#/c/local/clients/demo-payments', 'Does it survive?'),
  'schema-light': (page) => goToRoute(page, '#/c/local/schemas/payments-value'),
  'streaming-sql-light': (page) => goToRoute(page, '#/c/local/streams/new/payments'),
  'statistics-light': (page) => goToRoute(page, '#/c/local/topics/orders?tab=statistics'),
  'live-tail-light': async (page) => {
    await goToRoute(page, '#/c/local/topics/clicks')
    await click(page, 'Live')
  },
  'export-light': async (page) => {
    await click(page, 'Live')
    await click(page, 'Export')
    await page.getByRole('dialog').getByLabel('Folder').fill('~/Downloads')
  },
  'formats-light': (page) => click(page, 'Options'),
  'decoder-light': async (page) => {
    await click(page, 'Options')
    await page.getByRole('combobox', { name: 'Decode values as' }).click()
    await page.getByRole('option', { name: 'Your decoder (JavaScript)' }).click()
  },
  'copy-light': async (page) => {
    await click(page, 'Copy records')
    await page.getByPlaceholder('Existing or new').fill('clicks-sample')
    await page.keyboard.press('Tab')
    await page.getByText('Reading a sample').waitFor({ state: 'hidden' })
  },
  'new-topic-light': async (page) => {
    await goTo(page, 'Topics')
    await click(page, 'New topic')
    await page.keyboard.type('refunds')
  },
  'activity-light': async (page) => {
    await click(page, 'New topic')
    await page.keyboard.type('refunds\n')
    await page.getByRole('dialog').waitFor({ state: 'hidden' })
    await goToRoute(page, '#/activity')
  },
  'import-light': async (page) => {
    await goToRoute(page, '#/c/local/topics/refunds')
    await click(page, 'Topic actions')
    await page.getByRole('menuitem', { name: 'Import a file…' }).click()
    const buffer = Buffer.from('orderId;reason;cents\n1041;damaged;1990\n1042;late;450\n1043;damaged;7900\n')
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'refunds.csv', mimeType: 'text/csv', buffer })
  },
  'produce-many-dark': async (page) => {
    await goToRoute(page, '#/c/local/topics/refunds?tab=messages&produce=true')
    await page.getByRole('radio', { name: 'Many' }).click()
    await page.locator('.produce .monaco-editor').first().click()
    await page.keyboard.insertText('{"refundId": "{{uuid}}", "orderId": {{seq 1000}}}')
    await page.getByRole('textbox', { name: 'Records/s' }).fill('50')
    await page.getByRole('textbox', { name: 'Total' }).fill('900')
    await page.getByRole('button', { name: /^Start/ }).click()
    await page.waitForTimeout(10_000)
  },
  'config-as-code-light': async (page, { dataDirectory }) => {
    const file = path.join(dataDirectory, 'topics.yaml')
    fs.writeFileSync(file, TOPIC_FILE)
    await goTo(page, 'Config as code')
    await click(page, 'Open file or folder')
    await page.getByLabel('Path').fill(file)
    await click(page, 'Open')
    await page.getByRole('button', { name: /^Stage \d/ }).waitFor()
  },
  'tiers-light': async (page) => {
    await withKafkaClient(await readLocalAddress(page), fillTieredTopic)
    await goToRoute(page, '#/c/local/topics/page-views?tab=partitions')
    await page.getByText(/KiB remote/).waitFor()
  },
  'streams-group-light': async (page) => {
    await withKafkaClient(await readLocalAddress(page), async (client) => {
      const join = { ...STREAMS_JOIN, userEndpoint: { host: 'shop-1', port: 7070 } }
      await expect(async () => {
        // Only the coordinator accepts it.
        for (const broker of [1, 2, 3]) await client.send(streamsGroupHeartbeat, join, { broker })
        expect((await client.admin.describeGroups(['shop']))[0]?.state).toBe('Stable')
      }).toPass({ timeout: WARM_UP_MS })
    })
    await openPage(page, '#/c/local/groups/shop', 'Topology')
  },
  'local-cluster-dark': (page) => goTo(page, 'Local clusters'),
  'new-cluster-light': (page) => click(page, 'New cluster'),
  'connection-light': async (page) => {
    const address = await readLocalAddress(page)
    await page.locator('.connection-button').click()
    await page.getByRole('menuitem', { name: 'Add connection' }).click()
    await page.getByLabel('Bootstrap servers').fill(address)
    await page.getByLabel('Name', { exact: true }).fill('Staging')
    await page.getByRole('button', { name: 'Test', exact: true }).click()
  },
  'mirror-light': async (page) => {
    await mirrorToStandby(page)
    await page.getByText('Group offsets').first().waitFor()
  },
  'compare-light': async (page) => {
    await openPage(page, '#/c/local/configuration', 'Compare')
    await page.getByRole('combobox', { name: 'Source' }).click()
    await page.getByRole('option', { name: /^standby/ }).click()
    await page.getByText('Comparing').waitFor({ state: 'hidden' })
  },
  'experiment-dark': async (page) => {
    await goToRoute(page, '#/experiments')
    await click(page, 'Is acks=1 safe?')
    await click(page, 'Run experiment')
    await page
      .getByText('Nothing lost or repeated')
      .first()
      .waitFor({ timeout: 2 * WARM_UP_MS })
  },
  'acls-light': async (page) => {
    await goTo(page, 'Local clusters')
    await page.getByRole('radio', { name: /Local cluster/ }).click()
    await page.getByRole('switch', { name: 'Secure this cluster' }).click()
    await click(page, 'Restart cluster')
    await page
      .getByText('kcat.conf')
      .first()
      .waitFor({ timeout: 2 * WARM_UP_MS })
    await page.keyboard.press('Escape')
    await goToRoute(page, '#/c/local/acls')
    await click(page, 'Import and export')
    await page.getByRole('menuitem', { name: 'Import…' }).click()
    const grants = [
      'User:billing --consumer --topic orders --group billing',
      'User:checkout --producer --topic orders --topic payments',
    ]
    await page
      .getByRole('dialog')
      .getByRole('textbox')
      .fill(grants.map((grant) => `kafka-acls.sh --add --allow-principal ${grant}`).join('\n'))
    await page.getByRole('button', { name: /^Add \d+ ACLs/ }).click()
  },
  'role-light': async (page) => {
    await openView(page, 'Roles')
    await click(page, 'New role')
    await page.getByLabel('Name', { exact: true }).fill('consumer')
    const fields = page.getByRole('group', { name: 'Binding 1' }).locator('input')
    for (const [index, text] of ['reports', 'orders*, refunds', 'reports'].entries())
      await fields.nth(index).fill(text)
  },
  'my-access-light': async (page, { dataDirectory, resources }) => {
    const listeners = resources.adopt(await startLoupeListeners(), async (each) => {
      await each.stop()
    })
    const owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
    await grant(owner, 'dev', TEAM_RULES)
    const backend = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
      await each.close()
    })
    const id = await saveConnection(
      backend.client,
      'Shared',
      { bootstrap: listeners.secured, addresses: {} },
      'dev',
    )
    await page.reload()
    await goToRoute(page, `#/c/${id}/overview`)
    await page.getByRole('link', { name: 'My access', exact: true }).first().click()
    await page.getByRole('checkbox', { name: /Sizes on disk/ }).check()
  },
}

/** Each partition gets an old, a recent and an open segment, so that the topic has offsets in each tier. */
async function fillTieredTopic(client: KafkaClient): Promise<void> {
  const configs = new Map(
    Object.entries({
      'remote.storage.enable': 'true',
      'local.retention.ms': '3600000',
      'segment.ms': '600000',
    }),
  )
  await client.admin.createTopics([{ name: 'page-views', partitionCount: 3, replicationFactor: 1, configs }])
  const producer = client.producer()
  for (const partition of [0, 1, 2])
    for (const [ageMinutes, length] of [
      [300, 500],
      [30, 250 + 40 * partition],
      [0, 120 + 70 * partition],
    ] as const) {
      const timestampMs = Date.now() - ageMinutes * 60_000
      const record = { partition, key: null, value: Buffer.from('{"page":"/cart"}'), timestampMs }
      await producer.sendBatch(
        'page-views',
        Array.from({ length }, () => record),
      )
    }
}

async function readLocalAddress(page: Page): Promise<string> {
  await goTo(page, 'Local clusters')
  return readBrokerAddress(page)
}

function click(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).first().click()
}

async function openPage(page: Page, route: string, view: string): Promise<void> {
  await goToRoute(page, route)
  await page.getByRole('tab', { name: view }).click()
}
