import { expect, it } from 'vitest'
import { findDockerBridge } from './find-docker-bridge.ts'

const TRIE = `Main:
  +-- 0.0.0.0/0 3 0 5
        |-- 10.0.0.7
           /32 host LOCAL
        |-- 172.26.0.0
           /16 link UNICAST
        |-- 172.26.0.1
           /32 host LOCAL
`
const ROUTES = [
  'eth0\t0000000A\t00000000\t0001\t0\t0\t0\t00FFFFFF',
  'docker0\t00001AAC\t00000000\t0001\t0\t0\t0\t0000FFFF',
]
const find = (routes: readonly string[]) =>
  findDockerBridge((name) => (name === 'route' ? routes.join('\n') : TRIE))

it("finds this machine's address on the bridge, and no other address", () => {
  expect(find(ROUTES)).toBe('172.26.0.1')
  expect(find(ROUTES.slice(0, 1))).toBeUndefined()
})
