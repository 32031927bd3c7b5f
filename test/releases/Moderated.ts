/** Adds an admin, reports and a suspension with a release, and reads them back through today's API. */
import { Effect } from "effect"
import { callOn, type Filled } from "./Community.ts"

export interface Moderated {
  /** The admin's token. */
  readonly token: string
  /** The ids of two reports by Bob. The open one is about Ada's post, and the resolved one about Mallory. */
  readonly open: string
  readonly resolved: string
}

/** `rookery` runs a command of the release, and returns its output. The first release has no API for admins. */
export const moderate = Effect.fnUntraced(function*<E, R>(
  url: string,
  { ada, bob, mallory, post }: Filled,
  rookery: (...args: ReadonlyArray<string>) => Effect.Effect<string, E, R>
) {
  const report = (body: object) =>
    Effect.promise(async (): Promise<string> => (await callOn(url)(bob.token, "POST", "/api/v1/reports", body)).id)
  const open = yield* report({ account_id: ada.id, status_ids: [post], category: "other", comment: "Those are crows" })
  const resolved = yield* report({ account_id: mallory.id, category: "spam", comment: "Sells feathers" })
  yield* rookery(
    "accounts",
    "create",
    "grace",
    "--email",
    "grace@example.org",
    "--password",
    "rooks-at-dusk",
    "--admin"
  )
  const token = (yield* rookery("accounts", "token", "grace")).trim()
  yield* rookery("accounts", "suspend", "mallory", "--reason", "spam")
  yield* rookery("reports", "resolve", resolved, "--reason", "suspended")
  return { token, open, resolved } satisfies Moderated
})

/** Returns what the admin sees, and what Mallory may do before and after the admin ends the suspension. */
export const readAndUnsuspend = (url: string, { mallory }: Filled, { token }: Moderated) =>
  Effect.promise(async () => {
    const call = callOn(url)
    const get = (path: string) => call(token, "GET", `/api/${path}`)
    const mayRead = async () => {
      const headers = { authorization: `Bearer ${mallory.token}` }
      const response = await fetch(`${url}/api/v1/timelines/home`, { headers })
      await response.arrayBuffer()
      return response.ok
    }
    const seen = {
      staff: await get("v2/admin/accounts?permissions=staff"),
      suspended: await get("v2/admin/accounts?status=suspended"),
      open: await get("v1/admin/reports"),
      resolved: await get("v1/admin/reports?resolved=true"),
      log: await get("x/admin/log?limit=2"),
      weights: (await get("x/admin/for_you")).weights
    }
    const before = await mayRead()
    await call(token, "POST", `/api/v1/admin/accounts/${mallory.id}/unsuspend`)
    return { ...seen, mayRead: { before, after: await mayRead() } }
  })
