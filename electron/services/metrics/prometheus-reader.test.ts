import { expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { openHttpServer } from '#broker/system/http/http-server'
import { createEndpointReader, mbeanSourcesFor, toScrape } from './scrape.ts'

it('reads the series whose names depend on the version and the rules of jmx_exporter', async () => {
  const body = [
    'kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent_count_total 1.5E10',
    'kafka_server_socket_server_metrics_listener_sasl_ssl_networkprocessor_0_connection_count 2.0',
    'kafka_server_socket_server_metrics_listener_controller_networkprocessor_11_connection_count 3.0',
    'jvm_memory_bytes_used{area="heap",} 4096.0',
    'kafka_server_raftmetrics_current_epoch 2.0',
    'kafka_network_socketserver_networkprocessoravgidle_percent 0.25',
  ].join('\n')
  const server = await openHttpServer({
    port: 0,
    routes: [{ method: 'GET', path: '/metrics', handle: async () => ({ status: 200, headers: {}, body }) }],
    originPolicy: 'deny-all',
    logger: silentLogger,
  })
  onTestFinished(() => server.close())
  const url = `http://127.0.0.1:${server.port}/metrics`
  const reader = createEndpointReader(
    { node: '1', kind: 'prometheus', url, authorization: null },
    new AbortController().signal,
  )
  const { readings } = toScrape(await reader.read(mbeanSourcesFor([])), 0)
  expect([...readings.values()].map(({ metric, value }) => [metric, value])).toEqual([
    ['handler_idle', 1.5e10],
    ['connections', 5],
    ['heap_used', 4_096],
    ['quorum_epoch', 2],
    ['network_idle', 0.25],
  ])
})
