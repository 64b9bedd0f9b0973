import { beforeEach, expect, it } from 'vitest'
import { readStored } from '../lib/local-store.ts'
import { readPageState, writePageState } from './page-state.ts'
import { closeOpenTab, keepTabOpen, onTabClosed, tabStore, visitPage } from './tab-store.ts'

const asText = (value: unknown) => (typeof value === 'string' ? value : null)
const ordersTab = {
  page: 'topic',
  params: {},
  href: '/c/local/topics/orders',
  path: '/c/local/topics/orders',
}
const paymentsTab = { ...ordersTab, href: '/c/local/topics/payments', path: '/c/local/topics/payments' }

beforeEach(() =>
  tabStore.set({
    connectionId: 'local',
    tabs: [],
    hiddenTabs: [],
    activePath: null,
    recentPaths: [],
    closedTabs: [],
  }),
)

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
  visitPage(ordersTab, 'detail')
  writePageState(ordersTab.path, 'filter', { value: 'error', isStored: true })
  visitPage(paymentsTab, 'detail')
  expect(readPageState(ordersTab.path, 'filter', { initial: '', parse: asText })).toBe('')
  closeOpenTab(paymentsTab.path)
  unsubscribe()
  expect(closedPaths).toEqual([ordersTab.path, paymentsTab.path])
})

it('shows the pages of the side bar in one tab, and keeps the state of the replaced page', () => {
  const page = (name: string) => ({ page: name, params: {}, href: `/${name}?filter=a`, path: `/${name}` })
  const openPaths = () => tabStore.get().tabs.map(({ path }) => path)
  visitPage(page('topics'), 'side-bar')
  writePageState('/topics', 'selection', { value: 'orders', isStored: false })
  visitPage(ordersTab, 'detail')
  visitPage(page('brokers'), 'side-bar')
  expect(openPaths()).toEqual(['/brokers', ordersTab.path])
  expect(tabStore.get().hiddenTabs).toMatchObject([{ href: '/topics?filter=a' }])
  visitPage(page('topics'), 'side-bar')
  expect(readPageState('/topics', 'selection', { initial: '' })).toBe('orders')
  keepTabOpen('/topics')
  visitPage(page('brokers'), 'side-bar')
  expect(openPaths()).toEqual(['/topics', '/brokers', ordersTab.path])
  expect(tabStore.get().hiddenTabs).toEqual([])
})
