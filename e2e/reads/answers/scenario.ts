/** Generates a topic of sales in each format. Two producers with different partitioners and versions of the schema write to each. */
import { SeededRandom } from '#broker/base/random'
import { DAY_MS, HOUR_MS } from '#broker/base/units'

const FORMATS = ['avro', 'json', 'protobuf', 'envelope', 'json-schema'] as const
const PARTITIONERS = ['murmur2_random', 'consistent_random', 'fnv1a_random']
/** Over 10,000 records follow midnight. That is more than a sample, and enough for SQL to consider skipping them. */
const LARGE_COUNT = 12_000
const SMALL_COUNT = 300
const RECORDS_PER_CUSTOMER = 15

/** The sales start an hour before this time and last a day, except for those with a wrong clock. */
export const MIDNIGHT_MS = (Math.floor(Date.now() / DAY_MS) - 2) * DAY_MS

/** `kept` is in the backup, `lost` follows the backup, and `later` follows the restore and has more records than `lost`. */
export type Phase = 'kept' | 'lost' | 'later'

export function generateTopics(seed: number) {
  const random = new SeededRandom(seed)
  return FORMATS.map((format, formatIndex) => {
    const topic = `prod.sales-${format}.v${seed}`
    const count = formatIndex === (seed - 1) % FORMATS.length ? LARGE_COUNT : SMALL_COUNT
    const firstPartitioner = random.below(PARTITIONERS.length)
    const toBatch = (version: 1 | 2, fromShare: number, toShare: number) => ({
      topic,
      format,
      version,
      partitioner: PARTITIONERS[(firstPartitioner + version) % PARTITIONERS.length],
      records: Array.from({ length: Math.round((toShare - fromShare) * count) }, (_, index) =>
        generateSale(random, { id: Math.round(fromShare * count) + index + 1, count, version, format }),
      ),
    })
    const batches = {
      kept: [toBatch(1, 0, 0.4), toBatch(2, 0.4, 0.9)],
      lost: [toBatch(2, 0.9, 0.93)],
      later: [toBatch(2, 0.9, 1)],
    } satisfies Record<Phase, unknown>
    return { topic, format, partitionCount: 2 + random.below(3), batches }
  })
}

function generateSale(
  random: SeededRandom,
  { id, count, version, format }: { id: number; count: number; version: 1 | 2; format: string },
) {
  const customer = `c-${random.below(count / RECORDS_PER_CUSTOMER)}`
  const parts = Array.from({ length: 1 + random.below(3) }, () => 1 + random.below(20))
  const hex = Buffer.from(random.bytes(16)).toString('hex')
  const onTimeMs = MIDNIGHT_MS - HOUR_MS + Math.floor((DAY_MS * id) / count)
  // A device uploads its old records together, long after the others, and single clocks are wrong.
  const isUploaded = id > 0.8 * count && id <= 0.81 * count
  const clockErrorMs = [-DAY_MS, 30 * DAY_MS][random.below(count / 4)] ?? 0
  return {
    key: customer,
    timestampMs: isUploaded ? MIDNIGHT_MS - 1 - random.below(HOUR_MS) : onTimeMs + clockErrorMs,
    value: {
      id,
      customer,
      email: `${customer}@example.org`,
      status: ['paid', 'open', 'refunded'][random.below(3)],
      cents: random.below(100_000),
      details: JSON.stringify({ fee: random.below(10 ** (1 + random.below(3))) }),
      parts: parts.length === 1 && format.startsWith('json') ? parts[0] : parts,
      ref: hex.replace(/(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-'),
      voucher: { code: `gift-${id}-${hex.slice(-4)}x` },
      ...(version === 2 && { quantity: 1 + random.below(5) }),
    },
  }
}
