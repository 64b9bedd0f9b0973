import { formatInteger, plural } from '#broker/data'

/** Returns `3 brokers`, or `2 of 3 brokers up` if a broker is down. */
export function brokerCountText(upCount: number, count: number): string {
  return upCount >= count
    ? plural(count, 'broker')
    : `${formatInteger(upCount)} of ${plural(count, 'broker')} up`
}
