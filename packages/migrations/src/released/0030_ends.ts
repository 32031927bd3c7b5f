/**
 * Corrects relations that earlier versions left behind: a follow ends the follow request, and a block ends the follows.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { ends } from "./gossip/changes.ts"

/** Deletes follow requests that exist beside a follow, with their notifications (kind 3). */
const requests = `
  WITH ended AS (
    DELETE FROM follow_requests q USING follows f
    WHERE f.follower = q.account AND f.followee = q.target AND f.active RETURNING q.account, q.target
  )
  DELETE FROM notifications n USING ended e
  WHERE n.account = e.target AND n.from_account = e.account AND n.kind = 3 AND n.object = 0`

/** Ends follows between datacenters if one person blocks the other. Finds none with a single datacenter. */
const rejected =
  `SELECT gossip_answered(target, account, 3::smallint) FROM blocks WHERE is_remote(target) AND NOT is_remote(account)`
const given = `
  SELECT gossip_follow_changed(r.follower, r.followee, false, false)
  FROM remote_follows r JOIN blocks b ON b.account = r.follower AND b.target = r.followee
  WHERE r.active AND NOT is_remote(r.follower) AND is_remote(r.followee)`

/** Runs the deferred triggers now, since a later migration may change their tables. */
const settled = "SET CONSTRAINTS ALL IMMEDIATE"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([...ends, requests, rejected, given, settled], (text) => sql.unsafe(text), { discard: true })
})
