/**
 * Counts the Kafka requests of each main page that is left open on the company's cluster: one broker, 600 topics and 120
 * groups, with running clients. Each page has its own window, connection and counting proxy, so that all are measured at
 * once. It takes about five minutes, and needs no quiet machine.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { MINUTE_MS } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { COMPANY_SIZES, FURTHEST_BEHIND_GROUP, fillCompany } from '../../electron/testing/company/company.ts'
import { toTopicName } from '../../electron/testing/company/names.ts'
import { RUNNING_GROUP, runCompanyClients } from '../../electron/testing/company/running-clients.ts'
import { type Exchange, startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import type { Metric } from '../metric.ts'
import { measureInApp } from '../window/app-page.ts'

const GOAL_PER_MINUTE = 120
/** Four rounds of this cluster, because the sizes are read in every fourth. */
const IDLE_MS = 120_000
const TOPIC = toTopicName('billing', 'payment-authorization', 'events.v1')

const ROUTES = {
  Overview: 'overview',
  Topics: 'topics',
  'Messages of a topic': `topics/${TOPIC}`,
  'Consumers of a topic': `topics/${TOPIC}?tab=consumers`,
  'Consumer groups': 'groups',
  'A group': `groups/${RUNNING_GROUP}`,
  'Why stuck?': `groups/${FURTHEST_BEHIND_GROUP}?tab=stuck`,
  Brokers: 'brokers',
  Clients: 'clients',
  'Data flow': 'data-flow',
  Metrics: 'metrics',
}

export function run(): Promise<readonly Metric[] | null> {
  return measureInApp(async (page, bootstrap, dataDirectory) => {
    const resources = new AsyncDisposableStack()
    try {
      const { client } = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
        await each.close()
      })
      const { schemaRegistry } = await client.localCluster.status({ connectionId: LOCAL_CONNECTION_ID })
      const openClient = (clientId: string) =>
        new KafkaClient({ bootstrapServers: [bootstrap], clientId, runtime: systemRuntime })
      const company = { openClient, registry: schemaRegistry ?? '', hasAcls: false }
      await fillCompany(company, { ...COMPANY_SIZES.medium, recordCount: COMPANY_SIZES.small.recordCount })
      const stop = new AbortController()
      const whenClientsEnd = runCompanyClients(company, stop.signal)
      resources.defer(() => (stop.abort(), whenClientsEnd))
      const token = await page.evaluate<string>("sessionStorage.getItem('loupe.token')")
      const proxies = []
      for (const [name, route] of Object.entries(ROUTES)) {
        const proxy = resources.adopt(await startCountingProxy(bootstrap), (each) => each.close())
        const connectionId = await saveConnection(client, name, proxy)
        const tab = await page.context().newPage()
        await tab.addInitScript(`sessionStorage.setItem('loupe.token', ${JSON.stringify(token)})`)
        await tab.goto(page.url().replace(/#.*/, `#/c/${connectionId}/${route}`))
        await tab.getByText('Connected', { exact: true }).waitFor({ timeout: IDLE_MS })
        proxies.push({ name, proxy, firstMinute: sleep(MINUTE_MS).then(proxy.take) })
      }
      await page.close()
      const firstMinutes = await Promise.all(proxies.map(({ firstMinute }) => firstMinute))
      for (const { proxy } of proxies) proxy.take()
      await sleep(IDLE_MS)
      return proxies.flatMap(({ name, proxy }, index) => [
        toMetric(`${name}: first minute`, firstMinutes[index] ?? [], MINUTE_MS),
        { ...toMetric(`${name}: left open`, proxy.take(), IDLE_MS), budget: GOAL_PER_MINUTE },
      ])
    } finally {
      await resources.disposeAsync()
    }
  })
}

/** Also prints the requests by API. */
function toMetric(metric: string, exchanges: readonly Exchange[], durationMs: number): Metric {
  const counts = [...Map.groupBy(exchanges, ({ api }) => api)].map(([api, list]) => `${list.length} ${api}`)
  process.stdout.write(`${metric}, in ${durationMs / 1_000} s: ${counts.join(', ')}\n`)
  return { metric, unit: 'requests/min', value: (exchanges.length * MINUTE_MS) / durationMs }
}
