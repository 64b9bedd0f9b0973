import { describe, expect, it } from 'vitest'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

/** Starts and stops a broker. Returns true if the broker performed a controlled shutdown. */
async function usesControlledShutdown(isEnabled: boolean): Promise<boolean> {
  const cluster = await ClusterFixture.start({
    configs: { 'controlled.shutdown.enable': String(isEnabled) },
  })
  await cluster.stop()
  return !cluster.logs.some(
    ({ message, fields }) =>
      message === 'stopping without a controlled shutdown' &&
      fields?.['reason'] === 'controlled.shutdown.enable is false',
  )
}

describe('stopping a broker', () => {
  it.each([true, false])(
    'performs a controlled shutdown only if it is enabled: controlled.shutdown.enable=%s',
    async (isEnabled) => {
      expect(await usesControlledShutdown(isEnabled)).toBe(isEnabled)
    },
  )
})
