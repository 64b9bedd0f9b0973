/** A correct application in each framework passes the waits, a reset, the findings, the audit and a survival run. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/package-types'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import '../../electron/wiring/attach-services.ts' // Vitest needs longer to load it than a test may take
import { startCluster } from '../../electron/library.ts'
import { CommandRunner } from '../interop/commands.ts'
import { APPLICATIONS } from '../interop/frameworks/applications.ts'
import { fetchAndBuild, findUnavailableReason, type ToolchainName } from '../interop/toolchains.ts'

const timeoutMs = Math.min(scaleTimeout(90_000), 180_000)
vi.setConfig({ testTimeout: 3 * timeoutMs, hookTimeout: 10 * timeoutMs, maxConcurrency: 3 })

const BATCH_SIZE = 30
const builds = new Map<ToolchainName, Promise<void>>()

// An application waits most of the time, so several run at the same time, each on its own cluster.
describe.concurrent.each(APPLICATIONS)(
  '$name',
  ({ toolchain, command, group = 'billing', findings = [], unnamedClients }) => {
    const reason = findUnavailableReason(toolchain)
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-framework-'))
    afterAll(() => fs.rmSync(folder, { recursive: true, force: true }))

    describe('is an application', { ...skipUnless(reason === null, reason ?? ''), concurrent: false }, () => {
      const commands = new CommandRunner(path.join(folder, 'log'))
      const rule = { from: ['orders'], to: ['invoices'], match: 'id', group }
      let cluster: RunningCluster
      let application: ReturnType<CommandRunner['start']>
      let nextId = 1

      const start = async (env = {}) => {
        const environment = { ...env, KAFKA_BOOTSTRAP_SERVERS: cluster.bootstrap }
        application = commands.start({ ...command, folder, env: environment })
        await Promise.race([
          cluster.waitUntilAssigned(group, { timeoutMs }),
          application.whenExited.then(() => expect.fail(application.stdout() + application.stderr())),
        ])
      }
      const order = (kinds: readonly string[]) =>
        cluster.produce(
          'orders',
          kinds.map((kind) => {
            const id = nextId++
            return { key: `customer-${id % 7}`, value: { id, kind, customer: `customer-${id % 7}` } }
          }),
        )
      /** The last order goes through Spring's retry topic, so the wait must cover that topic too. */
      const orderAndWait = async () => {
        await order([...Array<string>(BATCH_SIZE - 2).fill('plain'), 'gift', 'slow'])
        await cluster.waitUntilCaughtUp(group, { timeoutMs })
      }

      beforeAll(async () => {
        if (!builds.has(toolchain))
          builds.set(
            toolchain,
            fetchAndBuild(toolchain, commands, () => {}),
          )
        await builds.get(toolchain)
        cluster = await startCluster({ brokers: 1 })
        for (const topic of ['orders', 'invoices']) await cluster.createTopic(topic, { partitions: 2 })
        await cluster.saveBaseline()
        await start()
        if (unnamedClients === undefined) return
        const reader = (await cluster.clients.list()).clients.find(({ groups }) => groups.includes(group))
        await cluster.clients.assign({ application: reader?.name ?? null, clients: unnamedClients })
      })
      afterAll(async () => {
        await commands.close()
        await cluster.stop()
      })

      it('whose waits end after its output, and whose audit passes', async () => {
        await orderAndWait()
        expect(await cluster.records('invoices')).toHaveLength(BATCH_SIZE)
        expect(await cluster.audit(rule)).toMatchObject({ verdict: 'accounted-for' })
      })

      it('that counts as one, and has no undeserved finding', async ({ expect }) => {
        // Slow traffic makes every framework commit single records.
        for (let count = 0; count < BATCH_SIZE; count += 1) await order(['plain']).then(() => sleep(150))
        await cluster.waitUntilCaughtUp(group, { timeoutMs })
        const { clients, findings: found } = await cluster.clients.list()
        expect.soft(clients.filter(({ isOwn }) => !isOwn).map(({ name }) => name)).toHaveLength(1)
        expect(
          found
            .filter(({ kind }) => !findings.includes(kind))
            .map(({ kind, message }) => `${kind}: ${message}`),
        ).toEqual([])
      })

      it('that goes on after a reset', async () => {
        await cluster.reset()
        await orderAndWait()
        expect(await cluster.records('invoices')).toHaveLength(BATCH_SIZE)
        expect(await cluster.audit(rule)).toMatchObject({ verdict: 'accounted-for' })
      })

      it('that loses nothing when an answer is lost', async ({ onTestFinished }) => {
        const feeding = new AbortController()
        const fed = (async () => {
          while (!feeding.signal.aborted) await order(['plain']).then(() => sleep(200))
        })()
        onTestFinished(() => (feeding.abort(), fed))
        const { clients } = await cluster.clients.list()
        const name =
          clients.find(({ groups, reads }) => groups.includes(group) || reads.length > 0)?.name ?? ''
        const run = await cluster.clients.survive(name, {
          faults: ['lost-answer'],
          allow: ['twice'],
          timeoutMs,
        })
        expect(run.verdict, `${run.summary} ${run.uncheckedReason} ${run.rows[0]?.seen}`).toBe('survived')
      })

      it('whose mistake the audit names', async () => {
        await cluster.waitUntilCaughtUp(group, { timeoutMs })
        application.signal('SIGKILL')
        await application.whenExited
        await cluster.reset()
        await start({ MISTAKE: '1' })
        await orderAndWait()
        const { verdict, records } = await cluster.audit({ ...rule, graceMs: 1_000 })
        expect({ verdict, records }).toMatchObject({
          verdict: 'failed',
          records: [{ outcome: 'lost', id: String(nextId - 2) }],
        })
      })
    })
  },
)
