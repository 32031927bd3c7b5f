/** Makes the requests of a typical workload, and checks their answers. */
import { make as makeSeeded, type Seeded } from "@rookery/testkit/Seeded"
import * as Words from "../archive/Words.ts"
import * as HttpConnection from "./HttpConnection.ts"
import type { Kind, LoadPlan } from "./Plan.ts"

const pageLength = 20
const textBytes = 140

/** Kinds of new posts in a realistic workload. Pictures are left out: encoding one takes as long as a thousand posts. */
const postShares = { text: 0.74, repost: 0.1, reply: 0.15, poll: 0.01 }
/** Likes, reposts and replies go to one of this many newest posts. */
const targetsMax = 64

export interface Request {
  readonly kind: Kind
  readonly bytes: Buffer
  /** Decompresses the body of an answer, for the check of its content. */
  readonly decode?: ((body: Buffer) => Buffer) | undefined
  /** Gets the body of a successful answer. */
  readonly onAnswer?: (body: Buffer) => void
}

type Workload = Pick<LoadPlan, "isRealistic" | "mix" | "people" | "port" | "seed">

/** Returns the id of the status in a body, or of the first one in a page. Statuses begin with it. */
export const firstIdIn = (body: Buffer): string => /"id":"(\d+)"/.exec(body.toString("latin1", 0, 40))![1]!

export const homeOf = (port: number, token: string): Request => ({
  kind: "home",
  bytes: HttpConnection.request("GET", `/api/v1/timelines/home?limit=${pageLength}`, `127.0.0.1:${port}`, token)
})

/** Posts with the same words would halve the cost of the search index. */
const wordSource = makeSeeded(1)

/** A post of 140 characters that begins with `label`. `more` has further fields of the request. */
export const newPost = (host: string, token: string, label: string, more?: object): Request => {
  const status = `${label} `.padEnd(textBytes, Words.plain(wordSource, textBytes))
  const body = JSON.stringify({ status, ...more })
  return { kind: "post", bytes: HttpConnection.request("POST", "/api/v1/statuses", host, token, body) }
}

/** Returns a function that makes one random request after the other. All people are equally likely. */
export const makeRequests = (plan: Workload, random: Seeded): () => Request => {
  const host = `127.0.0.1:${plan.port}`
  const mix = { ...plan.mix, like: plan.mix.like ?? 0 }
  const targets: Array<string> = []
  let [posts, answered] = [0, 0]

  const page = (kind: Kind, path: string, token: string): Request => ({
    kind,
    bytes: HttpConnection.request("GET", `/api/v1/${path}?limit=${pageLength}`, host, token)
  })
  const act = (kind: Kind, action: string, token: string): Request => ({
    kind,
    bytes: HttpConnection.request("POST", `/api/v1/statuses/${random.pick(targets)}/${action}`, host, token, "{}")
  })
  const publish = (token: string, more?: object): Request => ({
    ...newPost(host, token, `${plan.seed} ${posts++}`, more),
    onAnswer: (body) => targets[answered++ % targetsMax] = firstIdIn(body)
  })
  const post = (token: string): Request => {
    switch (plan.isRealistic === true && targets.length > 0 ? random.weighted(postShares) : "text") {
      case "text":
        return publish(token)
      case "repost":
        return act("post", "reblog", token)
      case "reply":
        return publish(token, { in_reply_to_id: random.pick(targets) })
      case "poll":
        return publish(token, { poll: { options: ["yes", "no"], expires_in: 86_400 } })
    }
  }
  return () => {
    const kind = random.weighted(mix)
    const { token } = random.pick(plan.people)
    switch (kind) {
      case "home":
        return homeOf(plan.port, token)
      case "user":
        return page(kind, `accounts/${random.pick(plan.people).accountId}/statuses`, token)
      case "post":
        return post(token)
      case "like":
        return targets.length === 0 ? post(token) : act(kind, "favourite", token)
    }
  }
}

/** Returns the problem of an answer. Undefined for a full page or a status as the client API describes it. */
export const faultOf = (kind: Kind, body: Buffer): string | undefined => {
  const text = body.toString()
  try {
    const value: unknown = JSON.parse(text)
    if (kind === "post" || kind === "like") {
      return isStatus(value) ? undefined : `${kind}: not a status: ${text.slice(0, 200)}`
    }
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
