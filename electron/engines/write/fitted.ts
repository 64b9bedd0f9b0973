declare const FITTED: unique symbol

/** Marks a record that has passed `TopicFitter.fit`. */
export interface Fitted {
  readonly [FITTED]: true
}
