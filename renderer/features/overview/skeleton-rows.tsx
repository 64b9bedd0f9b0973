import { Skeleton } from '../../ui/skeleton.tsx'

/** Placeholder rows that a table shows while its data loads. */
export function SkeletonRows({
  count,
  columnCount,
}: {
  readonly count: number
  readonly columnCount: number
}) {
  return Array.from({ length: count }, (_, row) => (
    <tr key={row} aria-hidden="true">
      <td colSpan={columnCount}>
        <Skeleton width={`${70 - ((row * 23) % 40)}%`} height={8} />
      </td>
    </tr>
  ))
}
