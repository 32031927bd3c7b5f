/** Rookery's own routes for one's account, which the Mastodon API does not have. */
import type { ErrorBody } from "@rookery/client/Api"
import { useMe } from "../auth/Accounts.ts"
import type { Json, MethodOf } from "./Api.ts"
import { observe } from "./Requests.ts"

export type Login = Json<"GET", "/api/x/account/logins">[number]

type Details = NonNullable<ErrorBody["details"]>

/** The server refused a request. */
export class Refused extends Error {
  readonly status: number
  /** Codes of the problems by field, such as `ERR_TOO_SHORT`. */
  readonly details: Details

  constructor(
    status: number,
    { details = {}, error }: Partial<ErrorBody>,
    cause?: Response
  ) {
    super(error ?? `the server answered ${status}`, { cause })
    this.status = status
    this.details = details
  }
}

const accountRoute = "/api/x/account"

/** Calls a route below `/api/x/account`, or another base. Throws `Refused`. */
export type CallOwnAccount<Base extends string = typeof accountRoute> = <
  Path extends string,
  M extends MethodOf<`${Base}${Path}`>
>(method: M, path: Path, body?: object) => Promise<Json<M, `${Base}${Path}`>>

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
    throw new Refused(answer.status, data as Partial<ErrorBody>, answer)
  }
  return { data, headers: answer.headers }
}

export const useOwnAccount = <Base extends string = typeof accountRoute>(
  base = accountRoute as Base
): CallOwnAccount<Base> => {
  const token = useMe()?.token ?? ""
  const call = async (method: string, route: string, body?: object): Promise<unknown> => {
    const path = base + route
    return (await observe({ method, path }, send(token, method, path, body))).data
  }
  return call as CallOwnAccount<Base>
}
