/** Rates how the time of a regular expression grows with its input. It runs no pattern, so load does not matter. */
import { RegExpParser } from '@eslint-community/regexpp'
import { analyse, type Report } from 'scslre'
import { findRereadingLoop, hasAmbiguousLoop } from './ambiguous-loop.ts'

export type Rating =
  | { readonly growth: 'linear' | 'invalid' }
  | { readonly growth: 'polynomial' | 'exponential'; readonly cause: string }

const parser = new RegExpParser()

export function ratePattern(source: string, flagText: string): Rating {
  const parsed = parse(source, flagText)
  if (parsed === null) return { growth: 'invalid' }
  const { reports } = analyse(parsed)
  const report = reports.find(({ exponential }) => exponential) ?? reports[0]
  if (report?.exponential) return { growth: 'exponential', cause: describe(report) }
  if (/\)[*+{]/.test(source) && hasAmbiguousLoop(parsed.pattern, parsed.flags))
    return { growth: 'exponential', cause: 'a repeated group can match the same text in two ways' }
  if (report !== undefined) return { growth: 'polynomial', cause: describe(report) }
  const loop = /[*+]|,\}/.test(source) ? findRereadingLoop(parsed.pattern, parsed.flags) : null
  if (loop === null) return { growth: 'linear' }
  return {
    growth: 'polynomial',
    cause: `the repetition of ${loop} reads the text again from each start without an end`,
  }
}

function parse(source: string, flagText: string) {
  try {
    const flags = parser.parseFlags(flagText)
    return { pattern: parser.parsePattern(source, 0, source.length, flags), flags }
  } catch {
    // An unknown part of a built pattern can hold a bracket or a flag.
    return null
  }
}

function describe(report: Report): string {
  const text = `a run of ${JSON.stringify(report.character.pick)}`
  if (report.type === 'Move') return `${report.quant.raw} reads ${text} again from each of its characters`
  if (report.type === 'Self') return `${report.parentQuant.raw} can split ${text} in many ways`
  return `${report.startQuant.raw} and ${report.endQuant.raw} can share ${text} in many ways`
}
