import { expect, it } from 'vitest'
import { describeLeftOutBrokers, selectBrokerIds } from './broker-ids.ts'

const ALL_IDS = [1, 2, 3, 4, 5]
const directoryWith = (ids: number[]) => ({ nodeIds: () => [...ids, 101], storedBrokerIds: () => null })

it('leaves out a broker with data only if the count is too low, and then names it', () => {
  for (let subset = 0; subset < 2 ** ALL_IDS.length; subset += 1)
    for (const brokerCount of ALL_IDS) {
      const idsWithData = ALL_IDS.filter((_, bit) => subset & (1 << bit))
      const directory = directoryWith(idsWithData)
      const ids = selectBrokerIds(directory, { brokerCount, voterCount: 0 })
      const leftOutIds = idsWithData.filter((id) => !ids.includes(id))
      const text = describeLeftOutBrokers({ directory, hasNode: (id) => ids.includes(id) })
      expect(new Set(ids).size).toBe(brokerCount)
      expect(leftOutIds).toHaveLength(Math.max(0, idsWithData.length - brokerCount))
      expect(text?.match(/without[^.]+/)?.[0].match(/\d/g) ?? []).toEqual(leftOutIds.map(String))
    }
})

it('keeps the voters of a combined cluster', () => {
  expect(selectBrokerIds(directoryWith([1, 3, 4]), { brokerCount: 3, voterCount: 2 })).toEqual([1, 2, 3])
})
