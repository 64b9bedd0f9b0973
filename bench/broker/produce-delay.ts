import { setTimeout as sleep } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'

/** Without a pause, the producer itself would keep a core busy. */
const PAUSE_MS = 5

/** Sends records one by one with `acks=all` to the topic `busy` while `task` runs. Returns the longest latency. */
export async function measureLongestDelayMs(
  client: KafkaClient,
  task: () => Promise<unknown>,
): Promise<number> {
  const producer = client.producer({ lingerMs: 0 })
  const send = () => producer.send({ topic: 'busy', key: null, value: Buffer.from('x') })
  await send()
  const state = { isDone: false, longestMs: 0 }
  const sendUntilDone = async () => {
    while (!state.isDone) {
      const startedAtMs = performance.now()
      await send()
      state.longestMs = Math.max(state.longestMs, performance.now() - startedAtMs)
      await sleep(PAUSE_MS)
    }
  }
  await Promise.all([task().finally(() => (state.isDone = true)), sendUntilDone()])
  await producer.close()
  return state.longestMs
}
