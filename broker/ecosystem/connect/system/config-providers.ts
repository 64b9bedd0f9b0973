/** Resolves `${file:PATH:KEY}`, `${directory:PATH:FILE}`, `${env:NAME}` and `${loupe:NAME}`, and hides their values. */

import fs from 'node:fs'
import path from 'node:path'
import { listSecretParts, parseProperties } from '../../../data/index.ts'
import { ConfigError } from '../errors.ts'
import type { Config } from '../settings.ts'
import type { ConnectOptions } from '../worker-options.ts'
import { allowPath } from './allowed-paths.ts'

/** Other placeholders, such as `${topic}`, belong to plugins. */
const REFERENCE = /\$\{(file|directory|env|loupe):(?=[^}]{0,4096}\})(?:([^}]*):)?([^}:]*)\}/g
/** Hiding a shorter value would garble the message, and would not protect the value. */
const MIN_HIDDEN_CHARACTERS = 3

/** A config with its references replaced. */
export interface ResolvedConfig {
  readonly config: Config
  /** The values that `hideSecrets` must remove. */
  readonly secrets: readonly string[]
}

/** @throws ConfigError if a reference cannot be resolved. */
export function resolveReferences(config: Config, options: ConnectOptions): ResolvedConfig {
  const secrets: string[] = []
  const entries = Object.entries(config).map(([setting, text]) => {
    const value = text.replace(
      REFERENCE,
      (reference, provider: string, location: string | undefined, key: string) => {
        const secret =
          provider === 'env' || provider === 'loupe'
            ? readEntry(provider === 'env' ? options.environment : options.secrets, key)
            : readFromFile({ setting, provider, location, key }, options)
        if (secret === undefined) {
          const hint = provider === 'env' ? ' Only allowed environment variables can be used.' : ''
          throw new ConfigError(setting, `${reference} has no value.${hint}`)
        }
        secrets.push(secret)
        return secret
      },
    )
    secrets.push(...listSecretParts(setting, value))
    return [setting, value]
  })
  return { config: Object.fromEntries(entries), secrets }
}

/** Returns the names in the `${loupe:NAME}` of a config. */
export function listStoredSecrets(config: Config): string[] {
  return Object.values(config).flatMap((text) =>
    [...text.matchAll(REFERENCE)].flatMap(([, provider, , key = '']) => (provider === 'loupe' ? key : [])),
  )
}

/** Replaces each secret in a message or trace. One of letters alone, such as `postgres`, stays inside a longer name, and as a host. */
export function hideSecrets(text: string, secrets: readonly string[]): string {
  const toPattern = (secret: string) =>
    // Pattern cost: the secret has only letters.
    /^[a-z]+$/i.test(secret)
      ? new RegExp(`(?<![a-zA-Z]\\.?|ENOTFOUND |EAI_AGAIN )${secret}(?!\\.?[a-zA-Z]|:\\d)`, 'g')
      : secret
  return secrets
    .filter(({ length }) => length >= MIN_HIDDEN_CHARACTERS)
    .toSorted((a, b) => b.length - a.length)
    .reduce((result, secret) => result.replaceAll(toPattern(secret), '[hidden]'), text)
}

function readEntry(values: Config | undefined, name: string): string | undefined {
  return values !== undefined && Object.hasOwn(values, name) ? values[name] : undefined
}

function readFromFile(
  {
    setting,
    provider,
    location = '',
    key,
  }: { setting: string; provider: string; location: string | undefined; key: string },
  { allowedFolders = [] }: ConnectOptions,
): string | undefined {
  const file = allowPath(allowedFolders, setting, provider === 'file' ? location : path.join(location, key))
  let text: string
  try {
    text = fs.readFileSync(file, 'utf8')
  } catch (cause) {
    throw new ConfigError(setting, `The file ${file} cannot be read.`, { cause })
  }
  return provider === 'file' ? new Map(Object.entries(parseProperties(text))).get(key) : text
}
