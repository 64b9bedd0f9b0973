import { AppWindow, Boxes, Search, Terminal, Users, Zap } from 'lucide-react'
import type { Condition } from '#contract/types/condition'
import { LOCAL_CONNECTION_ID as connectionId } from '#contract/values'
import { DEMO_CLIENT_IDS, DEMO_GROUPS, LARGE_ORDER_CENTS } from '#logic/demo-shop'
import { linkTo, pageRoutes, routes } from '../../navigation/routes.ts'
import {
  BrokersPreview,
  ClientPreview,
  FaultsPreview,
  LagPreview,
  OrdersPreview,
  PaymentsPreview,
} from './previews.tsx'

const LARGE_ORDERS: Condition = {
  target: { type: 'field', path: ['totalCents'] },
  operator: 'greater',
  value: String(LARGE_ORDER_CENTS),
  isNegated: false,
}

export const TOUR_CARDS = [
  {
    title: 'Find a record',
    text: 'Filter a topic by any field while orders arrive.',
    action: 'Open orders',
    Icon: Search,
    Preview: OrdersPreview,
    target: routes.topic(connectionId, 'orders', { tab: 'messages', where: [LARGE_ORDERS] }),
  },
  {
    title: 'See why a consumer is behind',
    text: 'One of the shop’s consumers is slow on purpose.',
    action: `Open ${DEMO_GROUPS.analytics}`,
    Icon: Users,
    Preview: LagPreview,
    target: routes.group(connectionId, DEMO_GROUPS.analytics),
  },
  {
    title: 'Ask a topic with SQL',
    text: 'Count, group and join records like tables.',
    action: 'Open a query',
    Icon: Terminal,
    Preview: PaymentsPreview,
    target: linkTo(pageRoutes.sqlExample, { connectionId }),
  },
  {
    title: 'See what an application really does',
    text: 'Its requests, its mistakes, and the setting to change.',
    action: `Open ${DEMO_CLIENT_IDS.payments}`,
    Icon: AppWindow,
    Preview: ClientPreview,
    target: routes.client(connectionId, DEMO_CLIENT_IDS.payments),
  },
  {
    title: 'Break an application on purpose',
    text: 'Run seven faults and see which ones it survives.',
    action: 'Open “Does it survive?”',
    Icon: Zap,
    Preview: FaultsPreview,
    target: routes.client(connectionId, DEMO_CLIENT_IDS.payments, { view: 'survive' }),
  },
  {
    title: 'Kill a broker',
    text: 'Watch new leaders take over while the shop writes.',
    action: 'Open the local cluster',
    Icon: Boxes,
    Preview: BrokersPreview,
    target: routes.localCluster(),
  },
] as const
