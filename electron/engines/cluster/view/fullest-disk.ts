/** One full disk takes its replicas offline, however much space the broker's other disks have. */
import type { Broker } from '#contract/kafka/brokers'

type Disk = NonNullable<Broker['fullestDisk']>

/** Returns the log directory with the smallest share of free space, or undefined if none reports its size. */
export function findFullestDisk(directories: readonly Disk[]): Disk | undefined {
  return directories
    .filter(({ totalBytes, usableBytes }) => totalBytes > 0 && usableBytes >= 0)
    .map(({ path, totalBytes, usableBytes }) => ({ path, totalBytes, usableBytes }))
    .sort((a, b) => a.usableBytes / a.totalBytes - b.usableBytes / b.totalBytes)[0]
}
