import { expect, it } from 'vitest'
import { createIdentity } from '../../../testing/client-identity.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import { KeptRequests } from './kept-requests.ts'

it('keeps the request of a quiet application beside a busy one, but not beside any number of others', () => {
  const kept = new KeptRequests()
  const add = (name: string, atMs: number) =>
    kept.addMalformed(
      {
        identity: createIdentity(name),
        api: undefined,
        version: 0,
        atMs,
        problem: '',
      },
      Buffer.of(),
    )
  const services = { brokerId: 1 } as BrokerServices // a malformed request names no topic
  const listTimes = (client: string) =>
    kept.list({ parts: [client], toMs: 1_002 }, services).map(({ atMs }) => atMs)
  add('quiet', 0)
  for (let atMs = 1; atMs <= 6_000; atMs += 1) add('busy', atMs)
  expect([listTimes('quiet'), listTimes('busy')]).toEqual([[0], [1_002]])
  for (let index = 0; index < 200; index += 1) add(`other${index}`, 0)
  expect([listTimes('quiet'), listTimes('busy'), listTimes('other0')]).toEqual([[], [], [0]])
})
