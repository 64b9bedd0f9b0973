/** The content of the company's records. It depends only on a record's index. */
import { SeededRandom } from '#broker/base/random'

const CITIES = ['Leipzig', 'Gent', 'Łódź', 'İzmir', 'Málaga', 'Zürich']
const NAMES = [
  'Müller & Söhne GmbH',
  'İpek Işık',
  "Siobhán O'Neill",
  '山田 太郎',
  'Ana Souza',
  'Jan de Vries',
]

/** The UUID in the field `orderId` of the record at this index, in each of the four topics. It is not the key. */
export function orderIdAt(index: number): string {
  return createUuid(new SeededRandom(index))
}

/** What a record says, in whichever format. */
export type Facts = ReturnType<typeof drawFacts>

export function drawFacts(index: number, atMs: number) {
  const random = new SeededRandom(index)
  return {
    orderId: createUuid(random),
    eventId: createUuid(random),
    key: createUuid(random),
    index,
    atMs,
    weightKg: random.below(3_000) / 100,
    cents: random.below(500_000),
    choice: random.below(4),
    name: NAMES[random.below(NAMES.length)] ?? '',
    city: CITIES[random.below(CITIES.length)] ?? '',
    email: `customer${random.below(90_000)}@example.org`,
    digits: String(random.below(100_000_000)).padStart(8, '0'),
  }
}

function createUuid(random: SeededRandom): string {
  const hex = Buffer.from(random.bytes(16)).toString('hex')
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-a${hex.slice(17, 20)}-${hex.slice(20)}`
}
