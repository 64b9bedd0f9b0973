/** The worker thread that fetches, decodes and filters records for the `messages` service. */

import type { Logger } from '#broker/base'
import { APP_WORKERS } from '../../runtime/app-workers.ts'
import { ServiceThread } from '../../runtime/service-thread.ts'
import type { Reader } from './open-reader.ts'
import { readerContract } from './reader-contract.ts'
import type { RecordsService } from './records-service.ts'

export class ReaderThread implements Reader {
  readonly #thread: ServiceThread<typeof readerContract>

  constructor(logger: Logger) {
    this.#thread = new ServiceThread({ entry: APP_WORKERS.messageReader, contract: readerContract, logger })
  }

  get records(): RecordsService {
    const thread = this.#thread
    return {
      scan: (call, context) => thread.stream(context, ({ records }) => records.scan(call, context)),
      read: (call, context) => thread.stream(context, ({ records }) => records.read(call, context)),
      readTopics: (call, context) =>
        thread.stream(context, ({ records }) => records.readTopics(call, context)),
      readLines: (call, context) => thread.stream(context, ({ records }) => records.readLines(call, context)),
      readRows: (call, context) => thread.stream(context, ({ records }) => records.readRows(call, context)),
      readValue: (call, context) => thread.stream(context, ({ records }) => records.readValue(call, context)),
      logIn: async (call, context) => (await thread.client()).records.logIn(call, context),
      fields: async (call, context) => (await thread.client()).records.fields(call, context),
      get: async (call, context) => (await thread.client()).records.get(call, context),
    }
  }

  dispose(): Promise<void> {
    return this.#thread.dispose()
  }
}
