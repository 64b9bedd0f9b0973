/** Replaces the placeholders in planned changes with the passwords in the environment. */
import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import { describeError } from '#broker/base'
import { AppError } from '#contract/errors'
import { type ConfigPlan, fillPlaceholders } from '#contract/kafka/config-files'

const GENERATED_PASSWORD_BYTES = 24

/** With `canGenerate`, a user whose variable is not set gets a random password. */
export function fillSecrets(steps: ConfigPlan['steps'], canGenerate: boolean) {
  const generated = new Map<string, string>()
  const problems: string[] = []
  const filledSteps = steps.map(({ change, ...step }): ConfigPlan['steps'][number] => {
    const isUser = change.type === 'setPassword'
    const fill = (variable: string) => {
      if (!process.env[variable] && isUser && canGenerate && !generated.has(variable))
        generated.set(variable, randomBytes(GENERATED_PASSWORD_BYTES).toString('base64url'))
      const value = process.env[variable] || generated.get(variable)
      if (value === undefined)
        problems.push(
          `${step.source}: ${step.preview.objectName} needs a password. Set ${variable}${isUser ? ', or pass --new-passwords FILE' : ''}.`,
        )
      return value ?? ''
    }
    return { ...step, change: fillPlaceholders(change, fill) }
  })
  return { steps: filledSteps, generated, problems }
}

/** Appends lines of the form `VARIABLE=password`. @throws AppError with code `invalid-input`. */
export function savePasswords(file: string, passwords: ReadonlyMap<string, string>): void {
  try {
    fs.appendFileSync(file, `\n${[...passwords].map(([name, value]) => `${name}=${value}\n`).join('')}`, {
      mode: 0o600,
    })
  } catch (cause) {
    throw new AppError(
      'invalid-input',
      `Nothing was changed, because ${file} cannot be written: ${describeError(cause)}`,
      { cause },
    )
  }
}
