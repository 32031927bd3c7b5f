/** The paging parameters of a timeline that can be filtered by `activity_type`. */
import { ActivityType } from "@rookery/domain/posts/ActivityTypes"
import { Schema } from "effect"
import * as Input from "../../http/input/Input.ts"
import type { TimelineQuery } from "../../read/Reader.ts"

const typesMax = 16

export const Types = Schema.optionalKey(Input.listOf(ActivityType, typesMax))

export const Paging = {
  ...Input.Paging,
  activity_type: Types.annotateKey({
    description: "Only posts with one of these types, and their reposts. A page may then be short or empty before " +
      "the end: follow the `Link` header until there is none"
  })
}

export const queryOf = (input: Schema.Struct.Type<typeof Paging>): TimelineQuery =>
  input.activity_type === undefined
    ? Input.pageBounds(input)
    : { ...Input.pageBounds(input), activityTypes: Input.asList<string>(input.activity_type) }
