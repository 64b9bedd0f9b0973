import { expect, it } from 'vitest'
import { containerAccessOf } from './container-access.ts'

const containers = { bootstrap: 'host.docker.internal:23240', schemaRegistry: null }
const report = { taken: [], leftOut: [], docker: ['Containers reach Kafka at host.docker.internal:23240.'] }
const settings = { containerBindHost: '172.17.0.1' }
const RUNNING = { state: 'running', containers: null, settings: { containerBindHost: null } } as const

it.each([
  ['off without a listener', {}, 'off'],
  ['on if the setting has opened the listener', { containers, settings }, 'on'],
  ['on for a stopped cluster with the setting', { state: 'stopped', settings }, 'on'],
  ['off if the listener could not be opened', { settings }, 'off'],
  ['required if a flag has opened the listener', { containers }, 'required'],
  ['required if services stay with Docker', { containers, report }, 'required'],
  ['required even if the setting chooses the address', { containers, report, settings }, 'required'],
] as const)('is %s', (_name, facts, access) => {
  expect(containerAccessOf({ ...RUNNING, ...facts })).toBe(access)
})
