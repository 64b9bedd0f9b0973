/** Sends orders through a stream join, a table join and a windowed sum, while processes and a broker come and go. */
import { deepStrictEqual, strictEqual } from 'node:assert'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { KafkaClient } from '#broker/client'
import { serdes } from '#broker/streams-library'
import { systemRuntime } from '#broker/system'

const EVENTS = ['kill the worker', 'join', 'kill a broker', 'leave', 'join', 'kill the second'] as const
const CUSTOMER_COUNT = 50
const RECORDS_PER_SEND = 5_000
const WINDOW_MS = 1_000
const CHECK_INTERVAL_MS = 10

export interface KillScenario {
  readonly bootstrap: string
  readonly replicationFactor: number
  readonly folder: string
  readonly orderCount: number
  /** Kills a broker and starts it again. */
  readonly restartBroker: () => Promise<void>
  /** Ends the scenario and its processes. */
  readonly signal: AbortSignal
}

/** Rejects unless every fourth order is paid exactly once, and every window has exactly the right total. */
export async function runKillScenario(scenario: KillScenario): Promise<void> {
  const { bootstrap, replicationFactor, orderCount, signal } = scenario
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  const roundSize = Math.ceil(orderCount / EVENTS.length)
  const workers = new Workers(scenario, 3 * roundSize)
  const waitUntil = async (isDone: () => boolean) => {
    while (!isDone()) await sleep(CHECK_INTERVAL_MS, null, { signal }).then(() => workers.throwIfFailed())
  }
  try {
    const configs = new Map([['min.insync.replicas', String(Math.min(2, replicationFactor))]])
    await client.admin.createTopics(
      ['orders', 'payments', 'rates', 'paid', 'totals'].map((name) => ({
        name,
        partitionCount: 4,
        replicationFactor,
        configs,
      })),
    )
    const shop = new Shop(client)
    await shop.open()
    let first = workers.start('first')
    let second = first
    for (const [round, event] of EVENTS.entries()) {
      const sending = shop.sendOrders(round * roundSize, Math.min(orderCount, (round + 1) * roundSize))
      // The first results of the round have arrived, and the others are on their way.
      await Promise.race([
        waitUntil(() => shop.highestPaidOrder >= round * roundSize),
        sending.then(() => new Promise(() => {})),
      ])
      if (event === 'kill a broker') await scenario.restartBroker()
      if (event === 'kill the worker' || event === 'kill the second')
        await workers.end(event === 'kill the worker' ? first : second, 'kill')
      if (event === 'kill the worker') first = workers.start('first')
      if (event === 'leave') await workers.end(second, 'stop')
      if (event === 'join') {
        const joiner = workers.start('')
        second = joiner
        await waitUntil(() => workers.hasPartitions(joiner))
      }
      await sending
    }
    await waitUntil(() => shop.isComplete())
    await workers.end(first, 'stop')
    await shop.check()
  } finally {
    workers.killAll()
    await client.close()
  }
}

class Workers {
  readonly #scenario: KillScenario
  readonly #graceMs: number
  readonly #outputs = new Map<ChildProcess, string>()

  constructor(scenario: KillScenario, graceMs: number) {
    this.#scenario = scenario
    this.#graceMs = graceMs
  }

  /** A worker without an instance id is a dynamic member, whose transaction has to time out after a kill. */
  start(instanceId: string): ChildProcess {
    const { bootstrap, folder } = this.#scenario
    const args = [bootstrap, path.join(folder, instanceId || 'second'), instanceId, String(this.#graceMs)]
    const child = spawn(process.execPath, [path.join(import.meta.dirname, 'streams-worker.ts'), ...args])
    this.#outputs.set(child, '')
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => this.#outputs.set(child, `${this.#outputs.get(child)}${String(chunk)}`))
    return child
  }

  hasPartitions(child: ChildProcess): boolean {
    return /running with [1-9]/.test(this.#outputs.get(child) ?? '')
  }

  async end(child: ChildProcess, how: 'kill' | 'stop'): Promise<void> {
    this.throwIfFailed()
    if (how === 'kill') child.kill('SIGKILL')
    else child.stdin?.end()
    await once(child, 'exit', { signal: this.#scenario.signal })
    this.throwIfFailed()
  }

  throwIfFailed(): void {
    for (const [child, output] of this.#outputs) strictEqual(child.exitCode ?? 0, 0, output)
  }

  killAll(): void {
    for (const child of this.#outputs.keys()) child.kill('SIGKILL')
  }
}

/** Writes the input, and compares the committed output with its own totals. */
class Shop {
  highestPaidOrder = -1
  readonly #producer
  readonly #readers
  readonly #startMs = Math.floor(Date.now() / WINDOW_MS) * WINDOW_MS - 3_600_000
  readonly #expectedTotals = new Map<string, number>()
  readonly #totals = new Map<string, number>()
  readonly #paidOrders = new Set<number>()
  #paymentCount = 0
  #paidCount = 0

  constructor(client: KafkaClient) {
    const windowedKey = serdes.timeWindowed(serdes.string, WINDOW_MS)
    this.#producer = client.producer()
    this.#readers = [
      client.compactedTopicReader({
        topic: 'paid',
        onRecord: ({ key }) => {
          this.#paidCount += 1
          this.#paidOrders.add(Number(key))
          this.highestPaidOrder = Math.max(this.highestPaidOrder, Number(key))
        },
      }),
      client.compactedTopicReader({
        topic: 'totals',
        onRecord: ({ key, value }) => {
          const window = windowedKey.deserialize(Buffer.from(key ?? []))
          this.#totals.set(`${window.key}@${window.startMs}`, Number(value))
        },
      }),
    ]
  }

  async open(): Promise<void> {
    const rates = Array.from({ length: CUSTOMER_COUNT }, (_, customer) =>
      this.#record(`c${customer}`, 1 + (customer % 3), -1),
    )
    await this.#producer.sendBatch('rates', rates)
    for (const reader of this.#readers) while (!(await reader.catchUp())) await sleep(CHECK_INTERVAL_MS)
  }

  async sendOrders(from: number, to: number): Promise<void> {
    for (let first = from; first < to; first += RECORDS_PER_SEND) {
      const ids = Array.from({ length: Math.min(RECORDS_PER_SEND, to - first) }, (_, index) => first + index)
      const orders = ids.map((id) => {
        const [customer, amount] = [id % CUSTOMER_COUNT, 1 + (id % 97)]
        const window = `c${customer}@${this.#startMs + id - (id % WINDOW_MS)}`
        this.#expectedTotals.set(
          window,
          (this.#expectedTotals.get(window) ?? 0) + amount * (1 + (customer % 3)),
        )
        return this.#record(String(id), { customer: `c${customer}`, amount }, id)
      })
      const payments = ids.filter((id) => id % 4 === 0).map((id) => this.#record(String(id), 'card', id + 50))
      this.#paymentCount += payments.length
      await Promise.all([
        this.#producer.sendBatch('orders', orders),
        this.#producer.sendBatch('payments', payments),
      ])
    }
  }

  isComplete(): boolean {
    return (
      this.#paidCount >= this.#paymentCount &&
      [...this.#expectedTotals].every(([window, total]) => (this.#totals.get(window) ?? 0) >= total)
    )
  }

  async check(): Promise<void> {
    for (const reader of this.#readers) await reader.catchUp({ waitsForTransactions: true })
    deepStrictEqual([this.#paidCount, this.#paidOrders.size], [this.#paymentCount, this.#paymentCount])
    deepStrictEqual(this.#totals, this.#expectedTotals)
  }

  #record(key: string, value: unknown, offsetMs: number) {
    return {
      key: Buffer.from(key),
      value: Buffer.from(JSON.stringify(value)),
      timestampMs: this.#startMs + offsetMs,
    }
  }
}
