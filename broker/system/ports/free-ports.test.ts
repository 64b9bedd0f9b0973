import { expect, it } from 'vitest'
import { listenOnFirstFreePort } from './free-ports.ts'

it("leaves reserved ports free, such as the one of Redpanda's REST proxy", async () => {
  const listenOn = async (port: number) => {
    if (port === 18_081) throw Object.assign(new RangeError('in use'), { code: 'EADDRINUSE' })
    return port
  }
  expect(await listenOnFirstFreePort(18_081, listenOn)).toBe(18_082)
  expect(await listenOnFirstFreePort(18_081, listenOn, [18_082])).toBe(18_083)
})
