import { Download } from 'lucide-react'
import { formatCsvText } from '#broker/data'
import { forOwnShell } from '../../domain/values/shell-text.ts'
import { saveFile } from '../../lib/save-file.ts'
import { IconButton } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { MenuButton } from '../../ui/menu.tsx'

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
      {fileContent !== null && <SaveFileButton rawContent={fileContent} />}
      <CopyButton text={forOwnShell(command)} what="command" />
    </div>
  )
}

/** The two forms of the file differ only if the name of a topic begins with a dash. The command needs the raw form. */
function SaveFileButton({ rawContent }: { readonly rawContent: string }) {
  const content = rawContent.replace(/^[^,\n]+/gm, (topic) => formatCsvText(topic, 'spreadsheet'))
  const buttonProps = { label: `Save ${FILE_NAME}`, icon: <Download size={13} /> }
  if (content === rawContent)
    return <IconButton {...buttonProps} onClick={() => saveFile(FILE_NAME, content)} />
  return (
    <MenuButton
      position="bottom-end"
      entries={[
        { id: 'spreadsheet', label: 'Save for a spreadsheet', onSelect: () => saveFile(FILE_NAME, content) },
        { id: 'raw', label: 'Save raw, for the command', onSelect: () => saveFile(FILE_NAME, rawContent) },
      ]}
    >
      <IconButton {...buttonProps} />
    </MenuButton>
  )
}
