import { expect, it } from 'vitest'
import { StoredDrills } from './use-drills.ts'

it('opens the reports of version 1, with their omissions as caveats', () => {
  const report = {
    startMs: 1,
    isDone: true,
    hasStoppedSource: false,
    progressRatio: 1,
    steps: [],
    findings: [],
    groups: [],
  }
  const topics = [{ topic: 'orders', lostCount: 7, firstLost: { partition: 0, offset: 3 } }]
  const message = 'orders-1 is not counted: its leader does not answer.'
  expect(
    StoredDrills.parse({ version: 1, reports: [{ ...report, topics, omissions: [message] }] }).reports,
  ).toEqual([{ ...report, topics, caveats: [{ code: 'reported', effect: 'incomplete', message }] }])
})
