import { Download } from 'lucide-react'
import { saveFile } from '../../lib/save-file.ts'
import { IconButton } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'

export interface CommandBarProps {
  /** Null if no Kafka CLI tool can make the change. */
  readonly command: string | null
  /** The content of the file that the command needs, or null. */
  readonly fileContent: string | null
}

const FILE_NAME = 'offsets.csv'

/** Shows the Kafka CLI command that is equivalent to the planned offset reset. */
export function CommandBar({ command, fileContent }: CommandBarProps) {
  if (command === null)
    return (
      <div className="reset-command muted">
        kafka-share-groups.sh has no option for this change, but the broker supports the change.
      </div>
    )
  return (
    <div className="reset-command">
      <code className="fill">{command}</code>
      {fileContent !== null && (
        <IconButton
          label={`Save ${FILE_NAME}`}
          icon={<Download size={13} />}
          onClick={() => saveFile(FILE_NAME, fileContent)}
        />
      )}
      <CopyButton text={command} what="command" />
    </div>
  )
}
