/** Parts of URLs that are the same in all statuses of a server. */
import { hostOf } from "../../http/Addresses.ts"
import * as AccountJson from "../accounts/AccountJson.ts"

export interface Origin {
  readonly publicUrl: string
  readonly host: string
  readonly uri: Buffer
  readonly url: Buffer
}

const makeOrigin = (publicUrl: string): Origin => {
  const text = JSON.stringify(publicUrl).slice(1, -1)
  return {
    publicUrl,
    host: hostOf(publicUrl),
    uri: Buffer.from(`,"uri":"${AccountJson.actorUri(text, "")}`),
    url: Buffer.from(AccountJson.profileUrl(text, ""))
  }
}

/** The origin that was used last. A process serves only one. */
let origin = makeOrigin("http://localhost")

export const originOf = (publicUrl: string): Origin => {
  if (origin.publicUrl !== publicUrl) origin = makeOrigin(publicUrl)
  return origin
}
