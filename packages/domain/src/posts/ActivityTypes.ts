/** What kind of activity a post stands for, such as `run`. The app chooses the names, and timelines filter by them. */
import { Schema } from "effect"

export const rule = "1 to 64 ASCII letters, digits and `_`, `-`, `.` or `:`"

export const isActivityType = (text: string): boolean => /^[\w.:-]{1,64}$/.test(text)

export const ActivityType = Schema.String.check(Schema.makeFilter((text) => isActivityType(text) || `expected ${rule}`))
