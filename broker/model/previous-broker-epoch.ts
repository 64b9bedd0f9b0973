/** The special values of `previousBrokerEpoch`, with which a broker reports its last shutdown to the controller. */

/** The broker cannot prove that its logs are complete. */
export const NO_BROKER_EPOCH = -1

/** The shutdown was clean, but the release that ran did not store its epoch. Kafka has no such value. */
export const CLEAN_WITHOUT_EPOCH = -2
