import { expect, it, onTestFinished } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { openHttpServer } from '#broker/system/http/http-server'
import { EndpointSampler } from './endpoint-sampler.ts'

it('does not wait for a slow exporter, asks it once at a time, and keeps its last values', async () => {
  const answers: ((reply: { body: string }) => void)[] = []
  const server = await openHttpServer({
    port: 0,
    routes: [
      { method: 'GET', path: '/metrics', handle: () => new Promise((resolve) => answers.push(resolve)) },
    ],
    originPolicy: 'deny-all',
    logger: silentLogger,
  })
  const controller = new AbortController()
  onTestFinished(async () => {
    controller.abort()
    for (const answer of answers) answer({ body: '' })
    await server.close()
  })
  const clock = new ManualClock()
  const url = `http://127.0.0.1:${server.port}/metrics`
  const sampler = new EndpointSampler({
    clock,
    endpoints: async () => [{ node: '1', kind: 'prometheus', url, authorization: null }],
    marksEndpointFailures: true,
    watchedMetricIds: () => [],
    signal: controller.signal,
  })
  const firstRound = sampler.sample([])
  await expect.poll(() => answers).toHaveLength(1)
  clock.advance(20_000)
  expect([await firstRound, await sampler.sample([])]).toEqual([[], []])
  answers[0]?.({ body: 'jvm_memory_used_bytes{area="heap"} 50\n' })
  await expect.poll(() => sampler.sample([])).toMatchObject([{ metric: 'heap_used', value: 50 }])
  expect(await sampler.sample([])).toMatchObject([{ value: 50 }])
  await expect.poll(() => answers).toHaveLength(2)
  expect(sampler.missingMetrics).toContain('bytes_in')
})
