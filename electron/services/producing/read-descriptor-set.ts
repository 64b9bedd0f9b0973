import { InvalidSchemaError } from '#broker/data/serde'
import { AppError } from '#contract/errors'
import type { SchemaFiles } from '#contract/types/proto-schema'
import { checkSchemaFiles } from '#logic/records/schema-files'

/** @throws AppError with code `invalid-input`. */
export async function readDescriptorSet(set: {
  readonly name: string
  readonly base64: string
}): Promise<SchemaFiles> {
  const { descriptorSetToFiles } = await import('#broker/ecosystem/registry/index') // producing needs no other part of it
  try {
    return checkSchemaFiles(descriptorSetToFiles(Buffer.from(set.base64, 'base64')))
  } catch (cause) {
    if (!(cause instanceof InvalidSchemaError)) throw cause
    throw new AppError('invalid-input', `${set.name} cannot be read as a descriptor set. ${cause.message}`, {
      cause,
    })
  }
}
