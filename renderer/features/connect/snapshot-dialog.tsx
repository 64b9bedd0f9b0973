import { useState } from 'react'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { useConnectCluster } from './connect-cluster.ts'

export function SnapshotDialog({
  connector,
  initialTables,
  onClose,
}: {
  readonly connector: string
  readonly initialTables: readonly string[]
  readonly onClose: () => void
}) {
  const { connectUrl } = useConnectCluster()
  const [text, setText] = useState(initialTables.join(', '))
  // A name from a warning can contain a comma.
  const tables =
    text === initialTables.join(', ')
      ? [...initialTables]
      : text.split(',').flatMap((name) => name.trim() || [])
  return (
    <ChangeDialog
      name="connect/snapshot-tables"
      title="Snapshot tables"
      confirmLabel="Take snapshot"
      changes={tables.length === 0 ? [] : [{ type: 'connectorSnapshot', connector, connectUrl, tables }]}
      problem={tables.length === 0 ? 'Enter a table.' : null}
      onClose={onClose}
    >
      <p className="secondary">
        <span className="mono">{connector}</span> writes an event for each row of these tables while it
        continues to stream changes. Writes to the tables are not blocked.
      </p>
      <TextField
        label="Tables"
        placeholder="public.orders, public.refunds"
        isData
        value={text}
        onChange={setText}
      />
    </ChangeDialog>
  )
}
