import { expect, it } from 'vitest'
import { DEMO_CLIENT_IDS } from '#logic/demo-shop'
import { toClusterUse } from './cluster-use.ts'

it("counts neither Loupe's own clients nor the demo as an application", () => {
  const clients = [
    { name: 'rest-proxy', isOwn: true, hasWorked: true },
    { name: DEMO_CLIENT_IDS.payments, isOwn: false, hasWorked: true },
  ]
  expect(toClusterUse(clients)).toEqual({ hasSeenClient: false, hasSeenWork: false })
  expect(toClusterUse([...clients, { name: 'probe', isOwn: false, hasWorked: false }])).toEqual({
    hasSeenClient: true,
    hasSeenWork: false,
  })
})
