/**
 * The methods of the `schema-reader` thread. They match the `schemas` service, but each input includes the broker and
 * registry addresses of the cluster. The app and the thread come from the same build, so the inputs and outputs are not
 * validated.
 */
import { z } from 'zod'
import type { AppServices } from '#contract'
import { query, stream } from '#contract/define'
import { schemas } from '#contract/kafka/schemas'
import type { ClusterAddress } from '../../engines/cluster/index.ts'

type Schemas = AppServices['schemas']
type Method = keyof Schemas

/** The input of a method, plus the broker and registry addresses. */
export interface SchemaCall<Name extends Method> extends ClusterAddress {
  readonly input: Parameters<Schemas[Name]>[0]
}

const inputSchemaFor = <Name extends Method>(_name: Name) => z.custom<SchemaCall<Name>>()
const { summaries, details, search, versions, compare, usage, check, checkFiles, impact, inferSchema } =
  schemas

export const schemasContract = {
  schemas: {
    summaries: query({ ...summaries, input: inputSchemaFor('summaries') }),
    details: query({ ...details, input: inputSchemaFor('details') }),
    search: query({ ...search, input: inputSchemaFor('search') }),
    versions: query({ ...versions, input: inputSchemaFor('versions') }),
    compare: query({ ...compare, input: inputSchemaFor('compare') }),
    usage: query({ ...usage, input: inputSchemaFor('usage') }),
    check: query({ ...check, input: inputSchemaFor('check') }),
    checkFiles: query({ ...checkFiles, input: inputSchemaFor('checkFiles') }),
    impact: stream({ ...impact, input: inputSchemaFor('impact') }),
    inferSchema: query({ ...inferSchema, input: inputSchemaFor('inferSchema') }),
  },
} as const
