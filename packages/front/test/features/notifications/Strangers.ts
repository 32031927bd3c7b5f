/** Steps of tests about whom strangers reach. */
import { Effect } from "effect"
import type { Client, Someone } from "../../fixtures/FrontFixture.ts"

export const stepsOf = (client: Client, person: Someone) => {
  const { token } = person
  const send = (method: string, path: string, json?: object) =>
    client.ok(method, `/api/${path}`, { token, ...json && { json } })
  const authorsIn = (path: string) =>
    Effect.map(
      send("GET", `v1/${path}?limit=40`),
      (all) => all.map(({ account }) => account.username).toSorted().join(" ")
    )
  return {
    ...person,
    send,
    post: (status: string, more = {}) => client.post(person, status, more),
    message: (status: string, more = {}) => client.post(person, status, { visibility: "direct", ...more }),
    /** The error code of a post, or "ok". */
    tries: (more: object) =>
      Effect.map(
        client.call("POST", "/api/v1/statuses", { token, json: { status: "So", ...more } }),
        ({ headers }) => headers.get("x-rookery-error") ?? "ok"
      ),
    /** The senders in each list. */
    inbox: Effect.all({
      notified: authorsIn("notifications"),
      held: authorsIn("notifications/requests"),
      messages: authorsIn("timelines/direct")
    }),
    requestIds: Effect.map(send("GET", "v1/notifications/requests"), (all) => all.map(({ id }) => id))
  }
}
