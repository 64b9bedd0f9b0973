/** Decides which findings fail `loupe clients --check` and `loupe run --check`. */
import fs from 'node:fs/promises'
import { FINDING_KINDS } from '#broker/applications/model/application'
import { describeError } from '#broker/base/logger'
import { type AcceptedFinding, parseAcceptedFindings } from '#contract/logic/health/accepted-findings'
import { decodeTextFile } from '#contract/logic/text/text-file'
import { UsageError } from '../../flags/options.ts'
import { type FlagValues, listFlag, parseChoice } from '../flags.ts'

const SEVERITIES = ['serious', 'warning', 'hint'] as const

export const CHECK_FLAGS = {
  'fail-on': listFlag('WHAT', 'like --check, but for a severity and higher, or for one kind of finding'),
  accept: listFlag('FILE', 'like --check, but accept the findings in this file'),
}

type CheckedFinding = Readonly<Record<'kind' | 'severity' | 'client' | 'subject', string>>

export interface Check {
  /** True if one of `CHECK_FLAGS` was given. */
  readonly isRequested: boolean
  judge(findings: readonly CheckedFinding[]): {
    readonly hasFailed: boolean
    readonly notes: readonly string[]
  }
}

/** A serious finding always fails, unless it is accepted. @throws UsageError. */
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
    judge: (findings) => ({
      hasFailed: findings.some(
        (finding) =>
          (failing.includes(finding.severity) || failing.includes(finding.kind)) &&
          !accepted.some((entry) => covers(entry, finding)),
      ),
      notes: accepted.map((entry) =>
        findings.some((finding) => covers(entry, finding))
          ? `Accepted: ${entry.kind} of ${entry.client}. ${entry.reason}`
          : `Accepted, but not seen: ${entry.kind} of ${entry.client}.`,
      ),
    }),
  }
}

async function readAccepted(file: string): Promise<AcceptedFinding[]> {
  try {
    return parseAcceptedFindings(decodeTextFile(file, await fs.readFile(file)))
  } catch (error) {
    throw new UsageError(`--accept ${file}: ${describeError(error)}`)
  }
}
