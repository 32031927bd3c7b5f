/**
 * SQL for the lead: the milliseconds by which new ids are ahead of the clock, so that they sort above posts from a
 * clock that was ahead. Usually it is 0. A bound on ids that is computed from the clock alone stays safe if it is a
 * lower one, but lets more and more rows through.
 */
import { nowMillis } from "../db/Moments.ts"

export const current = `(SELECT id_lead(${nowMillis}))`

/**
 * The lead that the ids of all running processes have. Another process learns of a new lead when it renews its lease.
 * A lease reserves less than five seconds, and the rows of shared machine
 * numbers never expire.
 */
export const ofAllProcesses = `(
  SELECT CASE WHEN lead = 0 THEN 0 ELSE greatest(0, least(lead, (
    SELECT min(high_water) - 5000 - now FROM machine_leases WHERE holder <> 'shared' AND expires_at > now))) END
  FROM (SELECT now, id_lead(now) AS lead FROM (SELECT ${nowMillis} AS now OFFSET 0) clock OFFSET 0) ids)`
