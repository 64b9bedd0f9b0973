/**
 * The methods of the `schema-reader` thread. They match the `schemas` service, but also receive the cluster's
 * addresses. The app and the thread have the same version, so the inputs and outputs are not validated.
 */
import { z } from 'zod'
import type { AppServices } from '#contract'
import { query, stream } from '#contract/define'
import { schemas } from '#contract/schemas'
import type { ClusterAddress } from '../cluster-access.ts'

type Schemas = AppServices['schemas']
type Method = keyof Schemas

/** The input of a method, with the addresses of its connection. */
export interface SchemaCall<Name extends Method> extends ClusterAddress {
  readonly input: Parameters<Schemas[Name]>[0]
}

const inputOf = <Name extends Method>(_name: Name) => z.custom<SchemaCall<Name>>()
const { details, search, versions, compare, usage, check, impact, inferSchema } = schemas

export const schemasContract = {
  schemas: {
    details: query({ ...details, input: inputOf('details') }),
    search: query({ ...search, input: inputOf('search') }),
    versions: query({ ...versions, input: inputOf('versions') }),
    compare: query({ ...compare, input: inputOf('compare') }),
    usage: query({ ...usage, input: inputOf('usage') }),
    check: query({ ...check, input: inputOf('check') }),
    impact: stream({ ...impact, input: inputOf('impact') }),
    inferSchema: query({ ...inferSchema, input: inputOf('inferSchema') }),
  },
} as const
