import { useState } from 'react'
import type { AuditRule, FaultAction, NewFaultRule } from '#broker/model'
import { TEST_SNIPPETS } from '#logic/shell/test-snippets'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Section } from '../../ui/layout/section.tsx'

const LANGUAGES = (['pytest', 'JUnit', 'curl'] as const).map((value) => ({ value, label: value }))

export function TestSnippet({
  fault,
  audit,
}: {
  readonly fault: NewFaultRule | FaultAction | null
  readonly audit: AuditRule | undefined
}) {
  const [language, setLanguage] = useState<keyof typeof TEST_SNIPPETS>('pytest')
  const text = fault === null ? '' : TEST_SNIPPETS[language](JSON.stringify(fault), audit)
  return (
    <Section
      title="Copy as test"
      help="pytest and JUnit need the kits from the guide “Test with Loupe”"
      aside={
        <>
          <Segmented
            label="Language of the test"
            value={language}
            options={LANGUAGES}
            onChange={setLanguage}
          />
          <CopyButton text={text} what="the test" />
        </>
      }
    >
      <pre className="mono client-code">{text}</pre>
    </Section>
  )
}
