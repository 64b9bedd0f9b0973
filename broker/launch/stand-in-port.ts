const FIRST_PORT = 23_100
/** A prime, so that 9092, 19092 and 29092 get different blocks. */
const BLOCK_COUNT = 89
/** Leaves room for nine brokers. */
const BLOCK_PORTS = 10

/**
 * Returns the first port for containers of a broker or service that has `filePort` in a Compose file. The usual ones,
 * such as 19092 and 18081, are what other projects publish. The result depends only on the file, so a team can share it.
 */
export function standInPortOf(filePort: number): number {
  return FIRST_PORT + (filePort % BLOCK_COUNT) * BLOCK_PORTS
}
