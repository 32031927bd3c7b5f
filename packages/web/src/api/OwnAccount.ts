/** Rookery's own routes for one's account, which the Mastodon API does not have. */
import { useMe } from "../auth/Accounts.ts"
import { observe } from "./Requests.ts"

export interface Login {
  readonly id: string
  readonly app: { readonly name: string; readonly website: string | null }
  /** The browser, such as `Firefox on Linux`. */
  readonly device: string | null
  readonly created_at: string
  /** A day, such as `2026-12-31`. */
  readonly last_used_on: string
  readonly current: boolean
}

export interface OwnAccount {
  readonly email: string | null
  /** Whether the server can send a link to that address if the person forgets the password. */
  readonly sends_mail: boolean
}

type Details = Readonly<Record<string, ReadonlyArray<{ readonly error: string }>>>

/** The server refused a request. */
export class Refused extends Error {
  readonly status: number
  /** Codes of the problems by field, such as `ERR_TOO_SHORT`. */
  readonly details: Details

  constructor(
    status: number,
    { details = {}, error }: { readonly error?: string; readonly details?: Details },
    cause?: Response
  ) {
    super(error ?? `the server answered ${status}`, { cause })
    this.status = status
    this.details = details
  }
}

/** Calls a route below `/api/x/account`, or another base. Throws `Refused`. */
export type CallOwnAccount = <T>(method: "DELETE" | "GET" | "POST", path: string, body?: object) => Promise<T>

const send = async (token: string, method: string, path: string, body?: object) => {
  const answer = await fetch(path, {
    method,
    headers: {
      authorization: `Bearer ${token}`,
      ...(body === undefined ? {} : { "content-type": "application/json" })
    },
    ...(body === undefined ? {} : { body: JSON.stringify(body) })
  })
  const data = await answer.json() as unknown
  if (!answer.ok) {
    throw new Refused(answer.status, data as { readonly error?: string; readonly details?: Details }, answer)
  }
  return { data, headers: answer.headers }
}

export const useOwnAccount = (base = "/api/x/account"): CallOwnAccount => {
  const token = useMe()?.token ?? ""
  return async <T>(method: string, route: string, body?: object) => {
    const path = base + route
    return (await observe({ method, path }, send(token, method, path, body))).data as T
  }
}
