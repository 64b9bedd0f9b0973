import { describe, expect, it } from 'vitest'
import { controllerText } from './controller-text.ts'

describe('controllerText', () => {
  it('returns the id of a dedicated controller', () => {
    expect(controllerText({ controllerId: 101, brokers: [{ isController: false }] })).toBe('controller 101')
  })

  it('names the broker if the controller is a combined node', () => {
    const brokers = [{ isController: false }, { isController: true }]
    expect(controllerText({ controllerId: 2, brokers })).toBe('broker 2 is the controller')
  })

  it('returns null while the controller is unknown', () => {
    expect(controllerText({ controllerId: null, brokers: [{ isController: false }] })).toBeNull()
  })
})
