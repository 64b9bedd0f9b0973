import { useState } from 'react'
import type { CopySummary } from '#contract/kafka/exact-copy'
import { formatCopyTest, TEST_KITS, type TestKit } from '#logic/copies/copy-test'
import { describeCopy } from '#logic/copies/describe-copy'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import '../local-cluster/client-snippets.css'
import './reproduce.css'

const KIT_LABELS = { node: 'Node', pytest: 'pytest', junit: 'JUnit' }

/** What a `.loupe` file contains, what was masked in it, and what it lacks. */
export function CopyFacts({ summary }: { readonly summary: CopySummary }) {
  const [content, ...details] = describeCopy(summary)
  return (
    <div className="reproduce-facts">
      <p role="status">{content}</p>
      <ul className="secondary">
        {details.map((line, index) => (
          <li key={index}>{line}</li>
        ))}
      </ul>
    </div>
  )
}

export function CopyAsTest({
  summary,
  startsOpen,
}: {
  readonly summary: CopySummary
  readonly startsOpen: boolean
}) {
  const [kit, setKit] = useState<TestKit>('node')
  const text = formatCopyTest(kit, summary)
  return (
    <Fold title="Copy as test" startsOpen={startsOpen}>
      <div className="reproduce-section">
        <div className="row">
          <Segmented
            label="Test kit"
            value={kit}
            onChange={setKit}
            options={TEST_KITS.map((value) => ({ value, label: KIT_LABELS[value] }))}
          />
        </div>
        <div className="snippet">
          <pre className="mono" tabIndex={0}>
            {text}
          </pre>
          <CopyButton text={text} what="test" />
        </div>
        <p className="row">
          <span className="muted nowrap">
            Put this file {kit === 'junit' ? 'in src/test/resources' : 'beside it'}
          </span>
          <span className="mono truncate">{summary.path}</span>
          <CopyButton isSmall text={summary.path} what="path of the file" />
        </p>
      </div>
    </Fold>
  )
}
