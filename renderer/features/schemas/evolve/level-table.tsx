import { useMemo } from 'react'
import type { CompatibilityLevelCheck } from '#contract/kafka/schemas'
import { cx } from '../../../lib/cx.ts'
import { parseJson } from '../../../lib/json-lossless.ts'
import { Badge, StateDot } from '../../../ui/badge.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { LEVEL_LABELS, LEVELS_IN_DISPLAY_ORDER } from '../schema-text.ts'
import { findProblemRange } from './draft-problems.ts'
import { nameField } from './name-field.ts'
import type { DraftState } from './use-draft-state.ts'
import type { VerdictProps } from './verdict.tsx'
import { incompatibleVersionsText, violationSummary } from './verdict-text.ts'

/**
 * Shows whether the edited schema satisfies each compatibility level. Clicking a violation moves the editor's cursor to
 * the line that causes it.
 */
export function LevelTable({ draftState, moveCursorTo }: VerdictProps) {
  const { check, latestVersion, level } = draftState
  if (latestVersion === undefined || !draftState.hasSavedDraft || check?.result.type !== 'valid') return null
  const { levels } = check.result
  return (
    <PlainTable isFullBleed className={cx('result-table', !draftState.isCheckCurrent && 'result-table--old')}>
      <thead>
        <tr>
          <th className="level-column">Level</th>
          <th>Location and reason</th>
          <th className="version-column">Version</th>
        </tr>
      </thead>
      <tbody>
        {LEVELS_IN_DISPLAY_ORDER.map((name) => {
          const levelCheck = levels.find((candidate) => candidate.level === name)
          return (
            levelCheck !== undefined && (
              <LevelRow
                key={name}
                levelCheck={levelCheck}
                isEffectiveLevel={name === level}
                draftState={draftState}
                moveCursorTo={moveCursorTo}
              />
            )
          )
        })}
      </tbody>
    </PlainTable>
  )
}

interface LevelRowProps extends VerdictProps {
  readonly levelCheck: CompatibilityLevelCheck
  readonly isEffectiveLevel: boolean
}

function LevelRow({ levelCheck, isEffectiveLevel, draftState, moveCursorTo }: LevelRowProps) {
  const hasViolations = levelCheck.problemCount > 0
  const isCompared = levelCheck.level !== 'NONE'
  const { warnings, warningCount } = levelCheck
  const [acceptedTone, acceptedText] =
    warningCount > 0 ? (['notice', 'Compatible, with warnings'] as const) : (['good', 'Compatible'] as const)
  const tone = hasViolations ? 'bad' : isCompared ? acceptedTone : 'unknown'
  return (
    <tr aria-current={isEffectiveLevel}>
      <th scope="row">
        <span className="row">
          <StateDot tone={tone} label={LEVEL_LABELS[levelCheck.level]} />
          {isEffectiveLevel && <Badge>in force</Badge>}
        </span>
      </th>
      <td>
        {hasViolations ? (
          <ViolationReason levelCheck={levelCheck} draftState={draftState} moveCursorTo={moveCursorTo} />
        ) : (
          <span className="muted" title={[...new Set(warnings.map(({ message }) => message))].join('\n')}>
            {isCompared ? acceptedText : 'Nothing is compared'}
          </span>
        )}
      </td>
      <td className="muted">{incompatibleVersionsText(levelCheck.problems)}</td>
    </tr>
  )
}

function ViolationReason(
  props: { readonly levelCheck: CompatibilityLevelCheck; readonly draftState: DraftState } & VerdictProps,
) {
  const { levelCheck, draftState, moveCursorTo } = props
  const checkedDraft = draftState.check?.draft
  const problems = useMemo(() => {
    if (checkedDraft?.type !== 'AVRO') return levelCheck.problems
    const { text } = checkedDraft
    const json = parseJson(text)
    return levelCheck.problems.map((problem) =>
      json.isOk ? { ...problem, message: nameField(problem, { text, root: json.root }) } : problem,
    )
  }, [checkedDraft, levelCheck])
  const reason = violationSummary({ ...levelCheck, problems })
  const title = [...new Set(problems.map(({ message }) => message))].join('\n')
  const problemRange = levelCheck.problems
    .map((problem) => findProblemRange(draftState, problem))
    .find((range) => range !== null)
  if (problemRange === undefined || problemRange === null) {
    return (
      <span className="result-reason" title={title}>
        {reason}
      </span>
    )
  }
  return (
    <button
      type="button"
      className="result-reason result-link"
      title={title}
      onClick={() => moveCursorTo(problemRange.start)}
    >
      {reason}
    </button>
  )
}
