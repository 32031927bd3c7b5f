/** Lists of people leave out suspended accounts, so these count towards no limit. */
import * as Limits from "@rookery/domain/Limits"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"

/** The follows of a row of `readers` that count towards `followeesMax`. They are only read once the limit is reached. */
export const countedFollows = (
  reader: string
): string => `CASE WHEN ${reader}.following < ${Limits.followeesMax} THEN ${reader}.following ELSE ${reader}.following - (
    SELECT count(*)::int FROM follows own WHERE own.follower = ${reader}.account AND own.active
      AND ${isSuspended("own.followee")}) END`
