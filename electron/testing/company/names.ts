/** The names of the company: 40 to 80 characters, with a long shared start and the difference in the middle or at the end. */

export const DOMAINS = [
  'billing',
  'identity',
  'catalog',
  'checkout',
  'logistics',
  'marketing',
  'risk',
  'search',
  'support',
  'warehouse',
] as const

const THINGS = [
  'customer-account',
  'payment-authorization',
  'inventory-reservation',
  'return-request',
  'session-activity',
  'price-change',
] as const

const TOPIC_KINDS = [
  'commands.v1',
  'created.v1',
  'created.v2',
  'updated.v1',
  'deleted.v1',
  'snapshots.v1',
  'events.v1',
  'events.v1.DLT',
  'events.v1-retry-2000',
  'events.v1-retry-4000',
] as const

/** Names in the styles of other teams and of frameworks. */
export const ODD_TOPICS = [
  'ORDERS_INBOUND_EMEA_RETRY_30S',
  'ORDERS_INBOUND_EMEA_RETRY_300S',
  'ORDERS_INBOUND_APAC_RETRY_30S',
  'billing-app-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic',
  'billing-app-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000027-topic',
  'billing-app-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic',
] as const

export function toTopicName(domain: string, thing: string, kind: (typeof TOPIC_KINDS)[number]): string {
  return `prod.eu-west-1.${domain}.${thing}-${kind}`
}

/** Each domain has 60 topics. */
export function listTopics(domain: string): string[] {
  return THINGS.flatMap((thing) => TOPIC_KINDS.map((kind) => toTopicName(domain, thing, kind)))
}

export interface CompanyGroup {
  readonly groupId: string
  readonly topics: readonly string[]
}

/** Each domain has 12 groups. */
export function listGroups(domain: string): CompanyGroup[] {
  return THINGS.flatMap((thing) => [
    {
      groupId: `prod.${domain}-service.${thing}-listener-0`,
      topics: [toTopicName(domain, thing, 'events.v1'), toTopicName(domain, thing, 'commands.v1')],
    },
    {
      groupId: `prod.${domain}-service.${thing}-listener-1`,
      topics: [toTopicName(domain, thing, 'created.v1'), toTopicName(domain, thing, 'created.v2')],
    },
  ])
}

export function toPrincipal(domain: string, role: 'reader' | 'writer'): string {
  return `User:CN=${domain}-service-${role},OU=Platform,O=Example GmbH,C=DE`
}
