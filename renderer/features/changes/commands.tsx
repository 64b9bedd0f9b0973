import { forOwnShell } from '../../domain/values/shell-text.ts'
import { CopyButton } from '../../ui/copy-button.tsx'
import type { StagedLine } from './queries.ts'

/** Shows the Kafka CLI commands that are equivalent to the given changes. */
export function CliCommands({ lines }: { readonly lines: readonly StagedLine[] }) {
  if (lines.length === 0) return null
  const text = [...new Set(lines.map(({ preview }) => preview.command))].join('\n')
  return (
    <div className="changes-commands">
      <header>
        <h3 className="fill">Equivalent CLI commands</h3>
        <CopyButton isSmall text={forOwnShell(text)} what="commands" />
      </header>
      <pre tabIndex={0}>{text}</pre>
    </div>
  )
}
