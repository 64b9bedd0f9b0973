import { BrokerChip } from '../cluster/broker-chip.tsx'
import { missingGroupsText } from './missing-groups-text.ts'
import '../domain.css'
import { Notice } from '../../ui/notice.tsx'

/** A banner above a list of groups. It warns that the list may be incomplete because some brokers did not respond. */
export function MissingGroupsBanner({ brokerIds }: { readonly brokerIds: readonly number[] }) {
  if (brokerIds.length === 0) return null
  return (
    <Notice role="status">
      <span className="row">
        {brokerIds.map((id) => (
          <BrokerChip key={id} id={id} state="offline" />
        ))}
      </span>
      <span>{missingGroupsText(brokerIds)}</span>
    </Notice>
  )
}
