/** The building blocks of the resource formats. Their errors name the nearest valid name. */
import { z } from 'zod'
import { findNearestName } from '#broker/data'

/** Kubernetes and the operator add fields here, so unknown ones are allowed. */
const Metadata = z.object({
  name: z.string().min(1),
  annotations: z.record(z.string(), z.string()).optional(),
})

/** A field that only Kubernetes needs. */
export const Ignored = z.unknown().optional()

/** Kafka's lists can be written as YAML lists. */
export const Settings = z
  .record(
    z.string(),
    z.union([z.string(), z.array(z.string()).transform((items) => items.join(','))], {
      error: 'Expected a value or a list of values. Put quotes around JSON.',
    }),
  )
  .default({})

const JSON_ADVICE = 'Expected a JSON object as text, after "|" or in quotes.'

/** An object whose numbers and booleans must keep their types. */
export const JsonObject = z.string({ error: JSON_ADVICE }).transform((text, context) => {
  try {
    return z.record(z.string(), z.unknown()).parse(JSON.parse(text))
  } catch {
    context.addIssue(JSON_ADVICE)
    return z.NEVER
  }
})

export function resource<Spec extends z.ZodType>(spec: Spec) {
  return fields({ apiVersion: Ignored, kind: Ignored, metadata: Metadata, spec, status: Ignored })
}

export function fields<Shape extends z.ZodRawShape>(shape: Shape) {
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? issue.keys.map((key) => describeUnknown(`field ${key}`, key, Object.keys(shape))).join(' ')
        : undefined,
  })
}

/** Ignores letter case. */
export function choice<const Name extends string>(names: readonly Name[]) {
  return z
    .string()
    .meta({ enum: [...names] })
    .transform((text, context) => {
      const name = names.find((each) => each.toLowerCase() === text.toLowerCase())
      if (name === undefined) context.addIssue(describeUnknown(`value ${text}`, text, names))
      return name ?? z.NEVER
    })
}

export function wholeNumber(max: number) {
  return z
    .string()
    .refine(
      (text) => /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= max,
      `Expected a whole number from 1 to ${max}.`,
    )
    .transform(Number)
}

export function describeUnknown(subject: string, name: string, names: readonly string[]): string {
  const nearestName = findNearestName(name, names)
  return `Unknown ${subject}. ${nearestName === null ? `Use one of ${names.join(', ')}.` : `Did you mean ${nearestName}?`}`
}
