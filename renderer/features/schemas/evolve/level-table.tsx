import type { LevelCheck } from '#contract/schemas'
import { cx } from '../../../lib/cx.ts'
import { Badge, StateDot } from '../../../ui/badge.tsx'
import { LEVEL_LABELS, SHOWN_LEVELS } from '../schema-text.ts'
import { rangeOfProblem } from './draft-problems.ts'
import type { Evolution } from './use-evolution.ts'
import type { VerdictProps } from './verdict.tsx'
import { reasonOf, versionsOf } from './verdict-text.ts'

/**
 * The effect of the draft on each compatibility level. Clicking a reason moves the cursor to its line in the editor.
 */
export function LevelTable({ evolution, goTo }: VerdictProps) {
  const { check, latest, level } = evolution
  if (latest === undefined || !evolution.isStored || check?.result.type !== 'valid') return null
  const { levels } = check.result
  return (
    <table className={cx('result-table', !evolution.isCurrent && 'result-table--old')}>
      <thead>
        <tr>
          <th className="level-column">Level</th>
          <th>Place and reason</th>
          <th className="version-column">Version</th>
        </tr>
      </thead>
      <tbody>
        {SHOWN_LEVELS.map((name) => {
          const levelCheck = levels.find((one) => one.level === name)
          return (
            levelCheck !== undefined && (
              <LevelRow
                key={name}
                found={levelCheck}
                isInForce={name === level}
                evolution={evolution}
                goTo={goTo}
              />
            )
          )
        })}
      </tbody>
    </table>
  )
}

interface LevelRowProps extends VerdictProps {
  readonly found: LevelCheck
  readonly isInForce: boolean
}

function LevelRow({ found, isInForce, evolution, goTo }: LevelRowProps) {
  const isBroken = found.problemCount > 0
  const isCompared = found.level !== 'NONE'
  const tone = isBroken ? 'bad' : isCompared ? 'good' : 'unknown'
  return (
    <tr aria-current={isInForce}>
      <th scope="row">
        <span className="row">
          <StateDot tone={tone} label={LEVEL_LABELS[found.level]} />
          {isInForce && <Badge>in force</Badge>}
        </span>
      </th>
      <td>
        {isBroken ? (
          <Reason found={found} evolution={evolution} goTo={goTo} />
        ) : (
          <span className="muted">{isCompared ? 'Compatible' : 'Nothing is compared'}</span>
        )}
      </td>
      <td className="muted">{versionsOf(found.problems)}</td>
    </tr>
  )
}

function Reason(props: { readonly found: LevelCheck; readonly evolution: Evolution } & VerdictProps) {
  const { found, evolution, goTo } = props
  const reason = reasonOf(found)
  const title = [...new Set(found.problems.map(({ message }) => message))].join('\n')
  const place = found.problems
    .map((problem) => rangeOfProblem(evolution, problem))
    .find((range) => range !== null)
  if (place === undefined || place === null) {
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
      onClick={() => goTo(place.start)}
    >
      {reason}
    </button>
  )
}
