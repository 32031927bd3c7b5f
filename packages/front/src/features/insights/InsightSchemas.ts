/** Describes measures, dimensions and retention. */
import { about, Decimal, Digits, entity, list, Null, object, oneOf, optional, Text, Time } from "../../http/Output.ts"

export const Measure = entity("Measure", "A count for each day", () => ({
  key: Text,
  unit: Null,
  total: Digits,
  previous_total: about(Digits, "The total of an equally long time before"),
  data: list(object({ date: Time, value: Digits }))
}))

export const Dimension = entity("Dimension", "A total, divided by something other than time", () => ({
  key: Text,
  data: list(object({ key: Text, human_key: Text, value: Text, human_value: optional(Text), unit: optional(Text) }))
}))

export const Cohort = entity(
  "Cohort",
  "Those who joined in one period, and how many were active in later ones",
  () => ({
    period: Time,
    frequency: oneOf(["day", "month"]),
    data: list(object({ date: Time, rate: Decimal, value: Digits }))
  })
)
