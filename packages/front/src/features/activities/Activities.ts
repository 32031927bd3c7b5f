/** Chooses posts by their activity type. */
import type { Hydrated } from "../../read/Hydration.ts"
import * as JsonBytes from "../../read/json/JsonBytes.ts"
import * as Slots from "../../read/json/Slots.ts"

/** A repost has the type of its original. */
export const hasTypeIn = (types: ReadonlyArray<string>, item: Hydrated): boolean => {
  const json = Slots.read((item.inner ?? item).rendered, "activityType")
  return json !== undefined && types.includes(JSON.parse(JsonBytes.textOf(json)) as string)
}
