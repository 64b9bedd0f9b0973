import { beforeEach, expect, it } from 'vitest'
import { readStored } from '../lib/local-store.ts'
import { readPageState, writePageState } from './page-state.ts'
import { closeOpenTab, onTabClosed, tabStore, visitPage } from './tab-store.ts'

const asText = (value: unknown) => (typeof value === 'string' ? value : null)
const ordersTab = {
  page: 'topic',
  params: {},
  href: '/c/local/topics/orders',
  path: '/c/local/topics/orders',
}
const paymentsTab = { ...ordersTab, href: '/c/local/topics/payments', path: '/c/local/topics/payments' }

beforeEach(() => tabStore.set({ connectionId: 'local', tabs: [], activePath: null, closedTabs: [] }))

it('keeps a separate value for each tab', () => {
  writePageState(ordersTab.path, 'filter', { value: 'error', isStored: false })
  expect(readPageState(ordersTab.path, 'filter', { initial: '' })).toBe('error')
  expect(readPageState(paymentsTab.path, 'filter', { initial: '' })).toBe('')
})

it('persists a value only if `isStored` is true', () => {
  writePageState(ordersTab.path, 'search', { value: 'error', isStored: true })
  writePageState(ordersTab.path, 'result', { value: [1, 2], isStored: false })
  expect(readStored(`page.${ordersTab.path}`, (value) => value)).toEqual({ search: 'error' })
})

it('removes the state of a tab that is closed, or of a preview tab that is replaced', () => {
  const closedPaths: string[] = []
  const unsubscribe = onTabClosed((path) => closedPaths.push(path))
  visitPage(ordersTab, true)
  writePageState(ordersTab.path, 'filter', { value: 'error', isStored: true })
  visitPage(paymentsTab, true)
  expect(readPageState(ordersTab.path, 'filter', { initial: '', parse: asText })).toBe('')
  closeOpenTab(paymentsTab.path)
  unsubscribe()
  expect(closedPaths).toEqual([ordersTab.path, paymentsTab.path])
})
