/** The internal topic that stores groups and their committed offsets. */
export const OFFSETS_TOPIC = '__consumer_offsets'
