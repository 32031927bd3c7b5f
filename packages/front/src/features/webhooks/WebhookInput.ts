/** Checks what the owner enters for a hook, in a request or in a command. */
import * as TextLength from "@rookery/domain/text/TextLength"
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import type { Choices } from "@rookery/store/webhooks/WebhookStore"
import { isIP } from "node:net"
import * as AddressRule from "../../outgoing/AddressRule.ts"
import { notAllowedHint } from "../../outgoing/OwnersHosts.ts"

export { notAllowedHint }

export const tooMany = `a server can have at most ${Webhooks.hooksMax} webhooks`

export const turnedOff = "the webhook is turned off"

/** What decides about a hook, besides the input. */
export interface Circumstances {
  readonly isPrivate: boolean
  readonly isMembersOnly: boolean
  /** Undefined if the caller does not know the server's setting. Each delivery checks the address anyway. */
  readonly allowedNetworks: ReadonlyArray<string> | undefined
}

const urlProblem = (text: string, allowedNetworks: Circumstances["allowedNetworks"]): string | undefined => {
  if (text.length > Webhooks.urlMax) return `url must have at most ${Webhooks.urlMax} characters`
  const url = /[\s\p{C}]/u.test(text) ? null : URL.parse(text)
  if (url === null) return "url must be an address such as https://example.org/hook"
  const [problem, host] = [AddressRule.problemOf(url), AddressRule.hostOf(url)]
  if (problem !== undefined) return `url: ${problem}`
  const isRefused = allowedNetworks !== undefined && isIP(host) !== 0 && !AddressRule.allowing(allowedNetworks)(host)
  return isRefused ? `url: ${host} is not a public address. ${notAllowedHint}` : undefined
}

const eventProblem = (events: Choices["events"], { isMembersOnly, isPrivate }: Circumstances): string | undefined => {
  if (events.length === 0) return "events must name at least one event"
  if (isPrivate) return undefined
  if (isMembersOnly) return "this server is for members only, so only a private hook gets events"
  const secret = events.find(Webhooks.isAlwaysPrivate)
  return secret && `only a private hook gets ${secret}`
}

/** Returns what is wrong with the given choices. */
export const problemOf = ({ description, events, url }: Partial<Choices>, given: Circumstances): string | undefined =>
  (url === undefined ? undefined : urlProblem(url, given.allowedNetworks)) ??
    (events && eventProblem(events, given)) ??
    (TextLength.fits(description ?? "", Webhooks.descriptionMax)
      ? undefined
      : `description must have at most ${Webhooks.descriptionMax} characters`)

/** Each event once, in the order of the manual. */
export const sorted = (events: ReadonlyArray<string>): ReadonlyArray<Webhooks.Event> =>
  Webhooks.events.filter((event) => events.includes(event))
