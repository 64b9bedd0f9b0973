/** The client quotas that Kafka defines. Source: QuotaConfig. */

/** A kind of client quota. */
export interface QuotaDefinition {
  /** True for quotas of IP addresses, false for quotas of users and client ids. */
  readonly isForIp: boolean
  /** True if the value must be an integer. */
  readonly isInteger: boolean
  readonly max: number
}

/** All quotas by name. */
export const QUOTAS: ReadonlyMap<string, QuotaDefinition> = new Map([
  ['producer_byte_rate', { isForIp: false, isInteger: true, max: 2 ** 63 }],
  ['consumer_byte_rate', { isForIp: false, isInteger: true, max: 2 ** 63 }],
  ['request_percentage', { isForIp: false, isInteger: false, max: Number.MAX_VALUE }],
  ['controller_mutation_rate', { isForIp: false, isInteger: false, max: Number.MAX_VALUE }],
  ['connection_creation_rate', { isForIp: true, isInteger: true, max: 2 ** 31 - 1 }],
])
