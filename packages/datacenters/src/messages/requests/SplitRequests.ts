/** The request with which `rookery datacenters split` leads the other datacenters (split/Steps.ts). */
import { Schema } from "effect"
import { kind } from "../JsonMessage.ts"

export const steps = ["check", "link", "hold", "purge", "switch", "release"] as const
export type Step = typeof steps[number]

/** The asking cell is split, and `to` names the new one. A step is done if it has no obstacles, and can be repeated. */
export const step = kind(
  "split-step",
  { step: Schema.Literals(steps), to: Schema.String.check(Schema.isPattern(/^[\w-]{1,32}$/)) },
  { obstacles: Schema.Array(Schema.String) }
)
