import { expect, it } from 'vitest'
import { kcatCommand } from './copy-record.ts'

it('kcatCommand shell-quotes the topic name', () => {
  const address = { topic: 'orders', partition: 3, offset: 12 }
  expect(kcatCommand('localhost:9092,other:9092', address)).toBe(
    'kcat -C -b localhost:9092,other:9092 -t orders -p 3 -o 12 -c 1',
  )
  expect(kcatCommand('localhost:9092', { ...address, topic: "o'r" })).toContain(String.raw`-t 'o'\''r'`)
})
