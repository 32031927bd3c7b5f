import { reasonOf } from "@rookery/observe/ReasonOf"
import { Schema } from "effect"

/**
 * The store did not answer in time, or failed. The write may have happened; only a repeat with the same request key can
 * tell.
 */
export class StoreError extends Schema.TaggedError<StoreError>()("StoreError", {
  operation: Schema.String,
  cause: Schema.Defect()
}) {
  override get message(): string {
    return `${this.operation}: ${reasonOf(this.cause)}`
  }
}

/** Another owner wrote the row. The actor must load it again before it writes. */
export class StaleVersion extends Schema.TaggedError<StaleVersion>()("StaleVersion", { entity: Schema.String }) {}
