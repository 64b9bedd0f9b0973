import { describe, expect, it } from 'vitest'
import { createDoubleClickGuard, type MousePress } from './double-click-guard.ts'

const mousePress = (clickCount: number, path: string, isOnLinkOrRow = true): MousePress => ({
  clickCount,
  path,
  isOnLinkOrRow,
  effectCount: 0,
})

describe('createDoubleClickGuard', () => {
  it('ignores the second click of a double click if the first click opened another page', () => {
    const guard = createDoubleClickGuard()
    expect(guard.isForPreviousPage(mousePress(1, '/topics'))).toBe(false)
    expect(guard.isForPreviousPage(mousePress(2, '/topics/orders'))).toBe(true)
    expect(guard.isForPreviousPage(mousePress(3, '/topics/orders'))).toBe(true)
  })

  it('accepts the second click of a double click on the same page', () => {
    const guard = createDoubleClickGuard()
    guard.isForPreviousPage(mousePress(1, '/topics'))
    expect(guard.isForPreviousPage(mousePress(2, '/topics'))).toBe(false)
  })

  it('accepts the second click if the first click hit a button, such as the close button of a tab', () => {
    const guard = createDoubleClickGuard()
    guard.isForPreviousPage(mousePress(1, '/topics', false))
    expect(guard.isForPreviousPage(mousePress(2, '/topics/orders', false))).toBe(false)
  })

  it('ignores the second click if the first click started an action', () => {
    const guard = createDoubleClickGuard()
    guard.isForPreviousPage(mousePress(1, '/topics', false))
    expect(guard.isForPreviousPage({ ...mousePress(2, '/topics', false), effectCount: 1 })).toBe(true)
  })

  it('accepts a single click on the new page', () => {
    const guard = createDoubleClickGuard()
    guard.isForPreviousPage(mousePress(1, '/topics'))
    expect(guard.isForPreviousPage(mousePress(1, '/topics/orders'))).toBe(false)
    expect(guard.isForPreviousPage(mousePress(2, '/topics/orders'))).toBe(false)
  })
})
