import { expect, it } from 'vitest'
import type { Application } from '#broker/model/applications/application'
import { ConnectionId } from '#contract/values'
import { RecoveryWrites } from './recovery-writes.ts'

it('omits a topic only while the last write of the app is a recovery', async () => {
  const [id, writes] = [ConnectionId.parse('local'), new RecoveryWrites({ nowMs: () => 10_000 })]
  const countWrites = (name: string, lastAtMs: number) =>
    writes.omitFrom([{ name, writes: [{ topic: 'orders', lastAtMs }] } as unknown as Application], id)[0]
      ?.writes.length // it reads no more
  await writes.track(id, ['orders'], async () => expect(countWrites('loupe', 20_000)).toBe(0))
  expect([countWrites('loupe', 10_000), countWrites('loupe', 20_000), countWrites('shop', 10_000)]).toEqual([
    0, 1, 1,
  ])
})
