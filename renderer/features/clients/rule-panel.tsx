import { Trash2 } from 'lucide-react'
import { useState } from 'react'
import { formatInteger } from '#broker/data'
import {
  type Application,
  type AuditRule,
  describeRule,
  type FaultAction,
  type FaultMatch,
  type FaultRule,
  type NewFaultRule,
  type SurvivalRow,
} from '#broker/model'
import { useFaultRules } from '../../domain/clients/active-faults.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { Notice } from '../../ui/notice.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { type RuleDraft, toRule } from './rule-draft.ts'
import { RuleForm } from './rule-form.tsx'
import { TestSnippet } from './test-snippet.tsx'
import { useClientChange } from './use-client-change.tsx'

const REDELIVERED_RECORDS = 50
const MAX_ACTION_TARGETS = 5

interface RulePanelProps {
  /** Fills the form. */
  readonly match: FaultMatch
  readonly application?: Application
  /** Replaces the rule of the form in "Copy as test". */
  readonly cause?: SurvivalRow['cause']
  readonly audit?: AuditRule | undefined
  readonly onEdit?: () => void
}

export function RulePanel({ match, application, cause, audit, onEdit }: RulePanelProps) {
  const { connectionId, run, runGuarded, readOnlyReason, notice } = useClientChange()
  const rules = useFaultRules()
  const [draft, setDraft] = useState<RuleDraft>({
    match,
    trigger: 'times',
    count: 1,
    effect: 'lose-answer',
    durationMs: 2_000,
  })
  const [result, setResult] = useState<{ readonly text: string; readonly removedRule?: FaultRule } | null>(
    null,
  )
  const inWords = (rule: NewFaultRule) => Object.values(describeRule(rule)).join('; ')
  const add = (rule: NewFaultRule, isOn = true) =>
    runGuarded('Add rule', inWords(rule), (service, target) =>
      service
        .addRule({ ...target, rule: { match: rule.match, trigger: rule.trigger, effect: rule.effect }, isOn })
        .then(() => setResult(null)),
    )
  const turnOff = (targets: readonly FaultRule[]) =>
    run((service) => Promise.all(targets.map(({ id }) => service.turnRuleOff({ connectionId, id }))))
  const remove = (rule: FaultRule) =>
    run((service) =>
      service
        .removeRule({ connectionId, id: rule.id })
        .then(() => setResult({ text: `Removed rule ${rule.id}.`, removedRule: rule })),
    )
  const actions = (application ? listActions(application) : []).map(({ label, fault }) => ({
    id: label,
    label: toVisibleText(label),
    disabledReason: readOnlyReason,
    onSelect: () =>
      runGuarded('Cause fault', label, async (service, target) =>
        setResult({ text: await service.cause({ ...target, fault }) }),
      ),
  }))
  const removedRule = result?.removedRule
  return (
    <div className="client-rules">
      <div>
        <Section
          title="Fault rules"
          remark="Rules pause during a run and are removed when the cluster stops"
          aside={
            <>
              {actions.length > 0 && (
                <MenuButton label="Cause once" entries={actions}>
                  <Button isSmall>Cause once…</Button>
                </MenuButton>
              )}
              {rules.some(({ state }) => state === 'on') && (
                <Button isSmall onClick={() => turnOff(rules)}>
                  Turn all off
                </Button>
              )}
            </>
          }
        >
          {notice}
          {result && (
            <Notice tone="good" role="status" onDismiss={() => setResult(null)}>
              {toVisibleText(result.text)}
              {removedRule && (
                <Button isSmall onClick={() => add(removedRule, removedRule.state === 'on')}>
                  Undo
                </Button>
              )}
            </Notice>
          )}
          {rules.length === 0 ? (
            <p className="muted">No rules</p>
          ) : (
            <PlainTable
              label="Fault rules"
              headers={['Rule', 'Match', 'Trigger', 'Effect', '#Hits', 'Last hit', '']}
            >
              {rules.map((rule) => (
                <tr key={rule.id}>
                  <td>
                    {rule.state === 'ended' || rule.state === 'paused' ? (
                      `${rule.id} (${rule.state})`
                    ) : (
                      <Checkbox
                        label={rule.id}
                        ariaLabel={`Rule ${rule.id}`}
                        isChecked={rule.state === 'on'}
                        onChange={(isOn) =>
                          isOn
                            ? runGuarded('Turn on', inWords(rule), (service, target) =>
                                service.turnRuleOn({ ...target, id: rule.id }),
                              )
                            : turnOff([rule])
                        }
                      />
                    )}
                  </td>
                  {Object.entries(describeRule(rule)).map(([part, text]) => (
                    <td key={part} data-wraps>
                      {toVisibleText(text)}
                    </td>
                  ))}
                  <td data-numeric title={rule.warning ?? undefined}>
                    {formatInteger(rule.hitCount)}
                  </td>
                  <td>{rule.lastHitAtMs === null ? '–' : <Timestamp ms={rule.lastHitAtMs} form="ago" />}</td>
                  <td>
                    <IconButton
                      isSmall
                      label={`Remove rule ${rule.id}`}
                      icon={<Trash2 size={13} />}
                      onClick={() => remove(rule)}
                    />
                  </td>
                </tr>
              ))}
            </PlainTable>
          )}
        </Section>
        <RuleForm
          draft={draft}
          asksForClient={application === undefined}
          readOnlyReason={readOnlyReason}
          onAdd={add}
          onChange={(next) => {
            setDraft(next)
            onEdit?.()
          }}
        />
      </div>
      <TestSnippet audit={audit} fault={cause ?? toRule(draft).rule} />
    </div>
  )
}

function listActions({
  groups,
  transactionalIds,
  writes,
}: Application): { label: string; fault: FaultAction }[] {
  return [
    ...groups.slice(0, MAX_ACTION_TARGETS).flatMap(
      (group) =>
        [
          { label: `Rebalance ${group}`, fault: { action: 'rebalance', group } },
          {
            label: `Move the offsets of ${group} back by ${REDELIVERED_RECORDS}`,
            fault: { action: 'redeliver', group, records: REDELIVERED_RECORDS },
          },
        ] as const,
    ),
    ...transactionalIds
      .slice(0, MAX_ACTION_TARGETS)
      .map(
        (transactionalId) =>
          ({ label: `Fence ${transactionalId}`, fault: { action: 'fence', transactionalId } }) as const,
      ),
    ...writes
      .slice(0, MAX_ACTION_TARGETS)
      .map(
        ({ topic }) =>
          ({ label: `Move the leaders of ${topic}`, fault: { action: 'move-leaders', topic } }) as const,
      ),
  ]
}
