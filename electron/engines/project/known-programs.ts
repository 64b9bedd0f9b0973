/** The programs that set nothing up: they start a server, wait for one, or only read. */
import path from 'node:path'
import type { Answer } from './shell/shell.ts'

const SERVER_SCRIPT =
  /^(\/etc\/(confluent|kafka)\/docker\/(run|launch)|(\/opt\/bitnami\/scripts\/kafka)?\/run\.sh|\/opt\/bitnami\/scripts\/kafka\/entrypoint\.sh|start)$|(^|\/)(start-kafka|kafka-server-start)(\.sh)?$/
const CONFIGURING_SCRIPT =
  /^\/(etc\/(confluent|kafka)\/docker\/(configure\w*|ensure)|opt\/bitnami\/scripts\/kafka\/setup\.sh)$/
const READER = /^(sleep|date|hostname|id|whoami|chmod|chown|mkdir|touch|sort|uniq|tail|jq|sed)$/
const PROBE = /^(nc|cub|kafka-broker-api-versions|kafka-cluster)$/
const QUESTION = /^((--)?(list|describe|info|health|status|version)|-L)$/
const HTTP_WRITE = /^(-[a-zA-Z]*[dFTXoO]|--(data|json|form|upload|request|post|method|body|output))/

export function programOf(words: readonly string[]): string {
  return path.posix.basename(words[0] ?? '').replace(/\.sh$/, '')
}

/** True for a command that starts the server of its image. */
export function isServerStart(words: readonly string[]): boolean {
  const [first = ''] = words
  if (/(^|\/)(rpk|redpanda|(docker-)?entrypoint\.sh)$/.test(first))
    return words.slice(1, 3).some((word) => /^(redpanda )?start\b|\/run\.sh$/.test(word))
  return SERVER_SCRIPT.test(first) || /^(redpanda )?start( |$)/.test(first)
}

export function isConfiguring(words: readonly string[]): boolean {
  return CONFIGURING_SCRIPT.test(words[0] ?? '')
}

/** Returns null for another program. A wait for a service of the file succeeds, because that service starts. */
export function answerIdleProgram(words: readonly string[], hostNames: readonly string[]): Answer | null {
  const program = programOf(words)
  const doubtful = { doubt: `the program ${program}` }
  if (isServerStart(words)) return { isEndless: !words.includes('-daemon') }
  if (/^(sleep inf|tail -[fF])/.test(`${program} ${words[1]}`)) return { isEndless: true }
  if (isConfiguring(words)) return {}
  // These answer a question with their exit code.
  if (/^(kill|ps) |^id [^-]|^jq .*(?<= )(-[a-z]*e|--exit)/.test(`${program} ${words.slice(1).join(' ')}`))
    return doubtful
  if (READER.test(program))
    return program === 'sed' && words.some((word) => /^(-[a-z]*i|--in-place)/.test(word)) ? null : {}
  if (/^(command|which|type|pgrep|ping)$/.test(program)) return words[1] === '-p' ? null : doubtful
  if (/^(curl|wget)$/.test(program)) {
    const writes = (word: string, index: number) =>
      HTTP_WRITE.test(word) &&
      !/(^|[oO])(GET|-|\/dev\/null)$/.test(/[oOX]$|^--/.test(word) ? (words[index + 1] ?? '') : word)
    return words.some(writes) ? null : doubtful
  }
  const isQuestion =
    /^(kafka-.*|rpk|kcat|kafkacat)$/.test(program) && words.some((word) => QUESTION.test(word))
  if (
    !isQuestion &&
    (!PROBE.test(program) || (program === 'nc' && !words.some((word) => /^-\w*z/.test(word))))
  )
    return null
  const names = words.flatMap((word) => word.split(/[=:,/]+/))
  return program !== 'nc' || names.some((name) => hostNames.includes(name)) ? {} : doubtful
}
