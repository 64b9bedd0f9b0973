import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { X } from 'lucide-react'
import { useState } from 'react'
import { plural } from '#broker/data'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { HAS_RECORDS_META, useMasking } from '../../../domain/records/use-masking.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { saveFile } from '../../../lib/save-file.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'

const TYPING_DELAY_MS = 400
const SCOPES = [
  { value: 'related', label: 'What this record needs' },
  { value: 'all', label: 'Everything up to here' },
] as const

/** Writes the dry run up to the current item as a script, runs it, and saves it as a file. */
export function SaveTestPanel({
  runId,
  index,
  onClose,
}: {
  readonly runId: string
  readonly index: number
  readonly onClose: () => void
}) {
  const connectionId = useConnectionId()
  const { isMasking, toggle } = useMasking()
  const [typedName, setName] = useState('my-test')
  const [name] = useDebouncedValue(typedName, TYPING_DELAY_MS)
  const [scope, setScope] = useState<(typeof SCOPES)[number]['value']>('related')
  const { data, error } = useQuery({
    ...contractQuery(useClient(), 'streamDebug.test', { connectionId, runId, index, name, scope }),
    meta: HAS_RECORDS_META,
    gcTime: 0,
  })
  const fileName = `${name.replaceAll(/[^\p{L}\d_-]+/gu, '-') || 'test'}.sql`
  const problem = error ? errorMessage(error) : data?.failure
  return (
    <section className="sql-column" aria-label="Save as test">
      <div className="sql-bar">
        <strong className="fill">Save as test</strong>
        <IconButton label="Close" icon={<X size={14} />} onClick={onClose} />
      </div>
      <div className="stack debug-form">
        <TextField
          autoFocus
          isData
          label="Name"
          maxLength={100}
          value={typedName}
          onChange={setName}
          help={`Replay it with: loupe ksql test ${fileName}`}
        />
        <Segmented label="Input" value={scope} options={SCOPES} onChange={setScope} />
        <Checkbox
          isChecked={isMasking}
          onChange={toggle}
          label="Mask sensitive values"
          help="Masked values are replaced with consistent placeholders, so joins still match."
        />
      </div>
      <CodeEditor label="Test script" language="sql" wrapsLines hidesLineNumbers value={data?.text ?? ''} />
      <CaveatNotes caveats={data?.caveats} />
      <div className="debug-note">
        {problem && (
          <p role="alert" data-tone="notice">
            {problem}
          </p>
        )}
        <div className="row">
          <span className="fill" role="status">
            {problem ? (
              <StateDot tone="bad" label="Fails" />
            ) : (
              <StateDot
                tone={data ? 'good' : 'busy'}
                label={data ? `Passes, with ${plural(data.recordCount, 'record')}` : 'Running the test'}
              />
            )}
          </span>
          <Button
            disabledReason={data === undefined || name !== typedName ? 'There is no script yet.' : null}
            onClick={() => data && saveFile(fileName, data.text)}
          >
            Save test
          </Button>
        </div>
      </div>
    </section>
  )
}
