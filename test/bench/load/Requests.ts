/** Makes the requests of a typical workload, and checks their answers. */
import type { Seeded } from "@rookery/testkit/Seeded"
import * as HttpConnection from "./HttpConnection.ts"
import type { Kind, LoadPlan } from "./Plan.ts"

const pageLength = 20
const textBytes = 140

/** Returns a function that makes one random request after the other. All people are equally likely, and all lists. */
export const makeRequests = (plan: LoadPlan, random: Seeded): () => { readonly kind: Kind; readonly bytes: Buffer } => {
  const host = `127.0.0.1:${plan.port}`
  let posts = 0
  return () => {
    const kind = random.weighted(plan.mix)
    const { token } = random.pick(plan.people)
    switch (kind) {
      case "home":
        return { kind, bytes: HttpConnection.request("GET", `/api/v1/timelines/home?limit=${pageLength}`, host, token) }
      case "user": {
        const { accountId } = random.pick(plan.people)
        return {
          kind,
          bytes: HttpConnection.request(
            "GET",
            `/api/v1/accounts/${accountId}/statuses?limit=${pageLength}`,
            host,
            token
          )
        }
      }
      case "list": {
        const list = random.pick(plan.lists!)
        return {
          kind,
          bytes: HttpConnection.request(
            "GET",
            `/api/v1/timelines/list/${list.id}?limit=${pageLength}`,
            host,
            list.token
          )
        }
      }
      case "post": {
        const status = `${plan.seed} ${posts++} `.padEnd(textBytes, "the quick brown fox jumps over the lazy dog ")
        return {
          kind,
          bytes: HttpConnection.request("POST", "/api/v1/statuses", host, token, JSON.stringify({ status }))
        }
      }
    }
  }
}

/** Returns the problem of an answer. Undefined for a full page or a status as the client API describes it. */
export const faultOf = (kind: Kind, body: Buffer): string | undefined => {
  const text = body.toString()
  try {
    const value: unknown = JSON.parse(text)
    if (kind === "post") return isStatus(value) ? undefined : `post: not a status: ${text.slice(0, 200)}`
    if (!Array.isArray(value) || !value.every(isStatus)) return `${kind}: not a page: ${text.slice(0, 200)}`
    if (value.length !== pageLength) return `${kind}: ${value.length} statuses instead of ${pageLength}`
    const ids = value.map((status) => BigInt(status.id))
    return ids.every((id, i) => i === 0 || id < ids[i - 1]!) ? undefined : `${kind}: not newest first`
  } catch (error) {
    return `${kind}: ${String(error)}`
  }
}

const isStatus = (value: unknown): value is { readonly id: string } =>
  typeof value === "object" && value !== null && "id" in value && typeof value.id === "string" && "account" in value
