import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { skipUnless } from '../../../../testing/requirements.ts'
import {
  decodeCheckpoint,
  decodeHeartbeat,
  decodeOffsetSync,
  encodeCheckpoint,
  encodeHeartbeat,
  encodeOffsetSync,
  OffsetTranslator,
} from './index.ts'

const CASES = process.env['LOUPE_CONNECT_CASES']

describe('the records of a mirror', () => {
  it(
    'have the bytes and translations of Java',
    skipUnless(CASES !== undefined, 'LOUPE_CONNECT_CASES is not set'),
    () => {
      const { records } = JSON.parse(fs.readFileSync(path.join(CASES ?? '', 'mirror.json'), 'utf8'))
      const translator = new OffsetTranslator()
      for (const { topic, keyHex, valueHex } of records) {
        const record = { key: Buffer.from(keyHex, 'hex'), value: Buffer.from(valueHex, 'hex') }
        const heartbeat = topic === 'heartbeats' ? decodeHeartbeat(record) : null
        const [sync, checkpoint] = [decodeOffsetSync(record), decodeCheckpoint(record)]
        expect(
          (heartbeat && encodeHeartbeat(heartbeat)) ??
            (sync && encodeOffsetSync(sync)) ??
            (checkpoint && encodeCheckpoint(checkpoint)),
        ).toEqual(record)
        if (sync !== null) translator.add(sync)
        if (checkpoint === null) continue
        const translation = translator.translate({ topic: 'orders', partition: 0 }, checkpoint.upstreamOffset)
        expect(translation?.offset).toBe(checkpoint.downstreamOffset)
      }
    },
  )

  it('are null for tombstones, other bytes and other versions', () => {
    const { key, value } = encodeHeartbeat({ sourceAlias: 'a', targetAlias: 'b', timestampMs: 5 })
    expect(decodeHeartbeat({ key, value })).toEqual({ sourceAlias: 'a', targetAlias: 'b', timestampMs: 5 })
    for (const other of [null, Buffer.from('x'), Buffer.alloc(10, 1), Buffer.alloc(11)])
      for (const decode of [decodeHeartbeat, decodeOffsetSync, decodeCheckpoint])
        expect(decode({ key, value: other })).toBeNull()
  })
})
