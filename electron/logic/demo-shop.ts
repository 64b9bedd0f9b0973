/** The client ids of the demo's applications. `payments` is careless on purpose. */
export const DEMO_CLIENT_IDS = {
  storefront: 'demo-storefront',
  payments: 'demo-payments',
  fulfilment: 'demo-fulfilment',
  analytics: 'demo-analytics',
} as const

/** The consumer group of each application that reads. */
export const DEMO_GROUPS = {
  payments: 'invoicing',
  fulfilment: 'order-fulfilment',
  analytics: 'click-analytics',
} as const

/** The names of the demo's connectors. */
export const DEMO_CONNECTORS = { source: 'warehouse-deliveries', sink: 'deliveries-to-parquet' } as const

/** The table that the demo's streaming query writes. */
export const DEMO_TABLE = 'DEMO_TAKINGS'

/** How long the demo keeps its records, rows and files. */
export const DEMO_RETENTION_MINUTES = 20

/** The welcome page shows the orders above this total. */
export const LARGE_ORDER_CENTS = 50_000

/** True for the applications of the demo. */
export function isDemoClient(clientId: string): boolean {
  return Object.values<string>(DEMO_CLIENT_IDS).includes(clientId)
}
