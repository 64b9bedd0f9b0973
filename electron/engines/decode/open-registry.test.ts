/** Tests the registry client against a mock that limits requests and permissions, as Confluent Cloud does. */
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { ManualClock } from '#broker/base/clock'
import { askVerdict } from '#broker/client/registry/ask-verdict'
import { listSubjects } from '#broker/client/registry/list-subjects'
import { RequestPacer } from '#broker/system/http/request-pacer'
import { openRegistry } from './open-registry.ts'
import { RegistryReader } from './registry-reader.ts'

type Reply = readonly [status: number, body?: unknown, headers?: Record<string, string>]
const signal = new AbortController().signal

async function startRegistry(respond: (url: URL, requestCount: number) => Reply) {
  const paths: string[] = []
  const server = http.createServer((request, response) => {
    paths.push(request.url ?? '')
    const [status, body = {}, headers] = respond(new URL(`http://mock${request.url}`), paths.length)
    response.writeHead(status, headers).end(JSON.stringify(body))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const close = () => new Promise((resolve) => server.close(resolve))
  onTestFinished(() => void close())
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const client = openRegistry({ url, authorization: null }, { firstRetryDelayMs: 1 })
  return { url, client, reader: new RegistryReader(client, Date.now), paths, close }
}

describe('retries', () => {
  it.each([429, 502, 503, 504])('loads a schema after HTTP %i', async (status) => {
    const { client } = await startRegistry((_, count) => (count <= 2 ? [status] : [200, { schema: '"int"' }]))
    expect(await client.schema(1)).toMatchObject({ text: '"int"' })
  })

  it('repeats a write that was throttled, but not one that may have been applied', async () => {
    const { client, paths } = await startRegistry((_, count) => [count === 1 ? 429 : 504])
    await expect(client.request(z.unknown(), { method: 'DELETE', path: 'subjects/a' })).rejects.toThrow('504')
    expect(paths).toHaveLength(2)
  })

  it('waits as long as Retry-After asks', async () => {
    const requestTimesMs: number[] = []
    const { client } = await startRegistry(() =>
      requestTimesMs.push(performance.now()) === 1
        ? [429, {}, { 'retry-after': '1' }]
        : [200, { schema: '"int"' }],
    )
    await client.schema(1)
    expect((requestTimesMs[1] ?? 0) - (requestTimesMs[0] ?? 0)).toBeGreaterThan(900)
  })

  it('gives up, and names the rate limit', async () => {
    const { client } = await startRegistry(() => [429])
    await expect(client.schema(1)).rejects.toMatchObject({
      message: expect.stringMatching(/limits the number of requests/),
      isRetriable: true,
    })
  })
})

describe('a list of URLs', () => {
  const open = (...urls: string[]) => openRegistry({ url: urls.join(', '), authorization: null })
  const startWorking = () => startRegistry(() => [200, { schema: '"int"' }])

  it('sends a write to the next server if the first refuses the connection', async () => {
    const closed = await startRegistry(() => [200])
    await closed.close()
    const working = await startWorking()
    await open(closed.url, working.url).send({ method: 'DELETE', path: 'subjects/a' })
    expect(working.paths).toEqual(['/subjects/a'])
  })

  // A 404 without the error code of a registry comes from a proxy.
  it.each([503, 404])(
    'reads from the next server after HTTP %i, and the next client starts there',
    async (status) => {
      const [broken, working] = [await startRegistry(() => [status]), await startWorking()]
      for (const id of [1, 2]) expect((await open(broken.url, working.url).schema(id)).text).toBe('"int"')
      expect([broken.paths.length, working.paths.length]).toEqual([1, 2])
    },
  )

  it('believes the first server that a schema does not exist', async () => {
    const [first, second] = [await startRegistry(() => [404, { error_code: 40403 }]), await startWorking()]
    await expect(open(first.url, second.url).schema(1)).rejects.toThrow('404')
    expect(second.paths).toEqual([])
  })

  it.each([404, 504])('does not send a write to another server after HTTP %i', async (status) => {
    const [first, second] = [await startRegistry(() => [status]), await startWorking()]
    await expect(open(first.url, second.url).send({ method: 'DELETE', path: 'config/a' })).rejects.toThrow(
      `${status}`,
    )
    expect(second.paths).toEqual([])
  })
})

describe('RequestPacer', () => {
  async function recordStarts(prepare: (pacer: RequestPacer) => void, isLimited = true) {
    const clock = new ManualClock()
    const pacer = new RequestPacer(clock, { isLimited })
    prepare(pacer)
    const firstMs = clock.monotonicMs()
    const startsMs: number[] = []
    for (let index = 0; index < 200; index += 1)
      void pacer.waitForTurn().then(() => startsMs.push(clock.monotonicMs() - firstMs))
    for (let step = 0; step < 1_000; step += 1) {
      await new Promise(setImmediate)
      clock.advance(10)
    }
    expect(startsMs).toHaveLength(200)
    const countWithinSecond = (fromMs: number) =>
      startsMs.filter((ms) => ms >= fromMs && ms < fromMs + 1_000).length
    return { firstStartMs: startsMs[0], peakCount: Math.max(...startsMs.map(countWithinSecond)) }
  }

  it('starts at once, and stays below 75 requests in every second', async () => {
    expect(await recordStarts(() => {})).toEqual({ firstStartMs: 0, peakCount: 70 })
  })

  it('delays nothing for a server without a known limit, until it refuses a request', async () => {
    expect(await recordStarts(() => {}, false)).toEqual({ firstStartMs: 0, peakCount: 200 })
    const refuse = (pacer: RequestPacer) => pacer.recordRefused(500)
    expect(await recordStarts(refuse, false)).toEqual({ firstStartMs: 500, peakCount: 25 })
  })

  it('pauses and halves the rate once for refusals that arrive together', async () => {
    const refuseTwice = (pacer: RequestPacer) => [500, 400].map((pauseMs) => pacer.recordRefused(pauseMs))
    expect(await recordStarts(refuseTwice)).toEqual({ firstStartMs: 500, peakCount: 25 })
  })
})

describe('the list of subjects', () => {
  const subjects = Array.from({ length: 2_500 }, (_, index) => `s${String(index).padStart(4, '0')}`)
  const pageOf = (size: number) => (url: URL) => {
    const offset = Number(url.searchParams.get('offset'))
    return subjects.slice(offset, offset + Math.min(size, Number(url.searchParams.get('limit') ?? size)))
  }

  it.each([
    ['pages of 1,000', pageOf(1_000)],
    ['smaller pages than requested', pageOf(300)],
    ['all subjects, whatever the parameters', () => subjects],
  ])('is complete if the registry returns %s', async (_, page) => {
    const { client } = await startRegistry((url) => [200, page(url)])
    expect(await listSubjects(client, { withDeleted: false, signal })).toEqual({ names: subjects, gap: null })
  })

  it('has a gap if the registry ends it at 1,000, whatever the parameters', async () => {
    const { client } = await startRegistry(() => [200, subjects.slice(0, 1_000)])
    expect((await listSubjects(client, { withDeleted: false, signal })).gap).toContain('exactly 1000')
  })
})

describe('the verdict on a schema', () => {
  const schema = { type: 'AVRO', text: '"int"', references: [] } as const
  /** Like Karapace, it only compares with one version. */
  const judge = async (level: string, check: (version: string) => Reply) => {
    const { reader } = await startRegistry(({ pathname }) => {
      if (pathname === '/config') return [200, { compatibilityLevel: level }]
      if (pathname === '/subjects/a/versions') return [200, [1, 2]]
      const version = /^\/compatibility.*\/(\d)$/.exec(pathname)?.[1]
      return version === undefined ? [404] : check(version)
    })
    return askVerdict(reader.client, {
      ...(await reader.readVerdictBasis('a', signal)),
      subject: 'a',
      schema,
      signal,
    })
  }

  it.each([
    ['BACKWARD', true],
    ['BACKWARD_TRANSITIVE', false],
  ])('comes from the versions that %s covers', async (level, isAccepted) => {
    expect(await judge(level, (version) => [200, { is_compatible: version === '2' }])).toEqual({
      isAccepted,
      reasons: [],
    })
  })

  it('is missing if the login may not ask', async () => {
    expect(await judge('FULL', () => [403])).toBeNull()
  })

  it('is a refusal if the registry cannot read the schema', async () => {
    expect(await judge('FULL', () => [422, { message: 'No.' }])).toEqual({
      isAccepted: false,
      reasons: ['No.'],
    })
  })
})

describe('a registry that forbids reading its global config', () => {
  const forbidden: Reply = [403, { error_code: 40301, message: 'User is denied operation ReadCompatibility' }]

  it('reports the level as unknown', async () => {
    const { reader } = await startRegistry(({ pathname }) => (pathname === '/config' ? forbidden : [404]))
    expect(await reader.globalLevel(signal)).toBeNull()
    expect(await reader.level('a', { signal, globalLevel: null })).toEqual({ level: null, isInherited: true })
  })

  it('still finds the level that a subject inherits', async () => {
    const { reader } = await startRegistry(({ search }) =>
      search ? [200, { compatibilityLevel: 'FULL' }] : [404],
    )
    expect(await reader.level('a', { signal, globalLevel: null })).toEqual({
      level: 'FULL',
      isInherited: true,
    })
  })

  it('reports the level as unknown if the configs of subjects are forbidden too', async () => {
    const { reader } = await startRegistry(() => forbidden)
    expect((await reader.level('a', { signal, globalLevel: 'FULL' })).level).toBeNull()
  })
})
