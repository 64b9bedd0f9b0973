import { expect, it, onTestFinished, vi } from 'vitest'
import { guessSchemaType, parseResetTarget } from './read-cluster.ts'

it.each([
  ['syntax="proto3"; message Order {}', 'PROTOBUF'],
  ['// Orders\nsyntax = "proto3";', 'PROTOBUF'],
  ['{"type":"object"}', 'JSON'],
  ['{"type":"record","name":"message","fields":[]}', 'AVRO'],
])('recognises %s as %s', (text, type) => expect(guessSchemaType(text)).toBe(type))

it.each([
  ['PT2H', '2027-01-02T10:00:00Z'],
  ['P1DT0H30M0S', '2027-01-01T11:30:00Z'],
  ['P1D', '2027-01-01T12:00:00Z'],
  ['1h 30m ago', '2027-01-02T10:30:00Z'],
  ['2 h ago', '2027-01-02T10:00:00Z'],
])('resets to the age %s', (text, time) => {
  vi.setSystemTime('2027-01-02T12:00:00Z')
  onTestFinished(() => void vi.useRealTimers())
  expect(parseResetTarget(text)).toEqual({ type: 'time', timestampMs: Date.parse(time) })
})

it.each(['-2h', 'P1M', 'P', 'PT'])('refuses the age %s', (text) =>
  expect(() => parseResetTarget(text)).toThrow(
    expect.objectContaining({ code: 'invalid-input', message: expect.stringContaining('not a time') }),
  ),
)
