import { beforeEach, expect, it } from 'vitest'
import { readStored } from '../lib/local-store.ts'
import { readPageState, writePageState } from './page-state.ts'
import { closeOpenTab, onTabClosed, tabStore, visitPage } from './tab-store.ts'

const asText = (value: unknown) => (typeof value === 'string' ? value : null)
const orders = { page: 'topic', params: {}, href: '/c/local/topics/orders', path: '/c/local/topics/orders' }
const payments = { ...orders, href: '/c/local/topics/payments', path: '/c/local/topics/payments' }

beforeEach(() => tabStore.set({ connectionId: 'local', tabs: [], activePath: null, closedTabs: [] }))

it('keeps a separate value for each tab', () => {
  writePageState(orders.path, 'filter', { value: 'error', isStored: false })
  expect(readPageState(orders.path, 'filter', { initial: '' })).toBe('error')
  expect(readPageState(payments.path, 'filter', { initial: '' })).toBe('')
})

it('stores only values with isStored', () => {
  writePageState(orders.path, 'search', { value: 'error', isStored: true })
  writePageState(orders.path, 'result', { value: [1, 2], isStored: false })
  expect(readStored(`page.${orders.path}`, (value) => value)).toEqual({ search: 'error' })
})

it('removes the state of a tab that is closed, or of a preview tab that is replaced', () => {
  const closedTabs: string[] = []
  const unsubscribe = onTabClosed((path) => closedTabs.push(path))
  visitPage(orders, true)
  writePageState(orders.path, 'filter', { value: 'error', isStored: true })
  visitPage(payments, true)
  expect(readPageState(orders.path, 'filter', { initial: '', parse: asText })).toBe('')
  closeOpenTab(payments.path)
  unsubscribe()
  expect(closedTabs).toEqual([orders.path, payments.path])
})
