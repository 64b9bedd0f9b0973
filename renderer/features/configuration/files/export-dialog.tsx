import { useState } from 'react'
import { listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { mutationProps } from '../../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { parseScopes, SCOPES_EXAMPLE } from '../scopes.ts'
import { addFiles } from './files-draft.ts'

/** Opens the configuration of the cluster as a new file. What it leaves out stands in comments at the top. */
export function ExportDialog({ onClose }: { readonly onClose: () => void }) {
  const { id: connectionId, name } = useConnection()
  const [scopes, setScopes] = useState('')
  const exporting = useAction({
    run: async ({ client }) => {
      const { text, caveats } = await client.configFiles.export({ connectionId, scopes: parseScopes(scopes) })
      const warnings = listMessages(caveats)
      if (text === '') throw new AppError('not-found', ['There is nothing to export.', ...warnings].join(' '))
      const comments = warnings
        .map((warning) => `# ${warning.replaceAll(/[\s\u0085]/g, ' ')}\n`)
        .filter((comment) => !text.includes(comment)) // the service has already written those about missing objects
      addFiles([
        {
          name: `${name.toLowerCase().replaceAll(/[^\p{L}\d]+/gu, '-')}.yaml`,
          text: comments.join('') + text,
        },
      ])
    },
    onSuccess: onClose,
  })

  return (
    <ConfirmDialog
      name="configuration/export"
      title={`Export ${name}`}
      confirmLabel="Export"
      {...mutationProps(exporting)}
      onCancel={onClose}
      onConfirm={() => exporting.mutate()}
    >
      <TextField
        label="Only"
        isData
        autoFocus
        placeholder={SCOPES_EXAMPLE}
        help="Leave empty to export everything. The export opens as a new file and contains no passwords."
        value={scopes}
        onChange={setScopes}
      />
    </ConfirmDialog>
  )
}
