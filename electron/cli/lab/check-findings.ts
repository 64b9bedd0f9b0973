/** Decides whether `loupe clients --check` and `loupe run --check` fail. */
import fs from 'node:fs/promises'
import { describeError } from '#broker/base'
import { FINDING_KINDS } from '#broker/model'
import { decodeTextFile } from '#logic/files/text-file'
import { type AcceptedFinding, parseAcceptedFindings } from '#logic/health/accepted-findings'
import { type ClusterUse, describeMissingUse } from '../../control/cluster-use.ts'
import { UsageError } from '../../flags/options.ts'
import { type FlagValues, listFlag, parseChoice } from '../flags.ts'

const SEVERITIES = ['serious', 'warning', 'hint'] as const

export const CHECK_FLAGS = {
  'fail-on': listFlag('WHAT', 'like --check, but for a severity and higher, or for one kind of finding'),
  accept: listFlag('FILE', 'like --check, but accept the findings in this file'),
}

type CheckedFinding = Readonly<Record<'kind' | 'severity' | 'client' | 'subject', string>>

interface Observations {
  readonly findings: readonly CheckedFinding[]
  readonly use: ClusterUse
  /** False if clients or findings can be missing. The caller prints the reason. */
  readonly isComplete: boolean
}

export interface Check {
  /** True if one of `CHECK_FLAGS` was given. */
  readonly isRequested: boolean
  judge(observations: Observations): {
    readonly hasFailed: boolean
    readonly notes: readonly string[]
  }
}

/**
 * A serious finding always fails, unless it is accepted. A check passes only what it has seen, so it also fails if the
 * observations are incomplete, or if no application has used the brokers. @throws UsageError.
 */
export async function readCheck(flags: FlagValues<typeof CHECK_FLAGS>): Promise<Check> {
  const choices = flags['fail-on']
    .flatMap((text) => text.split(','))
    .map((text) => parseChoice(text, [...SEVERITIES, ...FINDING_KINDS], '--fail-on'))
  const lowest = SEVERITIES.findLastIndex((severity) => choices.includes(severity))
  const failing: readonly string[] = [...SEVERITIES.slice(0, Math.max(0, lowest) + 1), ...choices]
  const accepted = (await Promise.all(flags.accept.map(readAccepted))).flat()
  const covers = ({ kind, client, subject }: AcceptedFinding, finding: CheckedFinding) =>
    kind === finding.kind && client === finding.client && (subject ?? finding.subject) === finding.subject
  return {
    isRequested: choices.length + flags.accept.length > 0,
    judge: ({ findings, use, isComplete }) => {
      const missingUse = isComplete ? describeMissingUse(use) : null
      const hasProblem = findings.some(
        (finding) =>
          (failing.includes(finding.severity) || failing.includes(finding.kind)) &&
          !accepted.some((entry) => covers(entry, finding)),
      )
      const notes = accepted.map((entry) =>
        findings.some((finding) => covers(entry, finding))
          ? `Accepted: ${entry.kind} of ${entry.client}. ${entry.reason}`
          : `Accepted, but not seen: ${entry.kind} of ${entry.client}.`,
      )
      if (missingUse !== null)
        notes.push(`${missingUse} The check fails, because there was nothing to check.`)
      return { hasFailed: hasProblem || !isComplete || !use.hasSeenWork, notes }
    },
  }
}

async function readAccepted(file: string): Promise<AcceptedFinding[]> {
  try {
    return parseAcceptedFindings(decodeTextFile(file, await fs.readFile(file)))
  } catch (error) {
    throw new UsageError(`--accept ${file}: ${describeError(error)}`)
  }
}
