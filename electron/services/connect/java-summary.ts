/** A tutorial's config has several settings that work in Loupe, but not in today's Java plugins. They share one warning. */
import { formatNames } from '#broker/data'
import { checkConfig, toPortableConfig } from '#broker/ecosystem/connect/index'
import { approximate, type Caveat } from '#contract/caveat'
import type { ConfigFix, ConnectorConfig } from '#contract/kafka/connect'

export interface JavaSummary {
  readonly caveat: Caveat
  /** The warnings that it replaces. */
  readonly messages: ReadonlySet<string>
  readonly fixes: readonly ConfigFix[]
}

/** Returns null for fewer than two warnings, and for a connector on Java, where each setting really is ignored. */
export function summarizeJava(
  config: ConnectorConfig,
  converters: ConnectorConfig | null,
): JavaSummary | null {
  if (converters === null || config['loupe.runtime'] === 'java') return null
  const remarks = checkConfig(config, converters).filter(
    ({ level, isAboutJava }) => level === 'warning' && isAboutJava,
  )
  if (remarks.length < 2) return null
  const reason = `These settings work in Loupe, but have no effect or a different effect on Java: ${formatNames(remarks.map(({ setting }) => setting))}.`
  const { fixed } = toPortableConfig(config, converters, ({ level }) => level === 'warning')
  const settings = Object.fromEntries(fixed.flatMap(({ fix = {} }) => Object.entries(fix)))
  return {
    caveat: approximate('differs', reason),
    messages: new Set(remarks.map(({ message }) => message)),
    fixes: fixed.length === 0 ? [] : [{ label: 'Adapt to Java', reason, settings }],
  }
}

/** Replaces the warnings that the summary covers. */
export function withSummary(caveats: readonly Caveat[], summary: JavaSummary | null): Caveat[] {
  const others = caveats.filter(({ message }) => !summary?.messages.has(message))
  return summary === null || others.length === caveats.length ? others : [...others, summary.caveat]
}
