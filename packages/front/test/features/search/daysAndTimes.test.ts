/** Days of a search in the reader's time zone, and the spellings of a time. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { index, limits } from "../../fixtures/SearchAndTrends.ts"

it.live("a search takes its days in `time_zone`, and a scheduled post any offset", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const ann = yield* client.signUp("ann")
      const post = yield* client.post(ann, "magpie")
      yield* index
      const search = (q: string, time_zone: string) =>
        client.call("GET", `/api/v2/search?${new URLSearchParams({ q, time_zone }).toString()}`, ann)
      // At any time, one of these zones has another day than UTC.
      for (const timeZone of ["Pacific/Kiritimati", "Etc/GMT+12"]) {
        const day = new Date(post.created_at).toLocaleDateString("sv", { timeZone })
        for (const [operator, count] of [["during", 1], ["before", 0], ["after", 0]] as const) {
          assert.lengthOf((yield* search(`magpie ${operator}:${day}`, timeZone)).body.statuses, count, operator)
        }
      }
      const refused = yield* search("magpie", "Mars/Olympus")
      assert.deepStrictEqual([refused.status, refused.text.includes("time_zone")], [422, true])

      const year = new Date().getUTCFullYear() + 1
      // A form that does not escape the plus sign sends a space.
      for (const offset of ["%2B09", "%2B0900", "+09"]) {
        const { scheduled_at } = yield* client.ok("POST", "/api/v1/statuses", {
          token: ann.token,
          raw: `status=Later&scheduled_at=${year}-03-04T21:46:00${offset}`,
          headers: { "content-type": "application/x-www-form-urlencoded" }
        })
        assert.strictEqual(scheduled_at, `${year}-03-04T12:46:00.000Z`)
      }
    }),
    { limits }
  ))
