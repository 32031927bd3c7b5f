/**
 * A ticket identifies one attempt to send a write to another process (decision 172). It travels in a header.
 * The handler must pass the ticket on to its commit.
 */
import * as Headers from "effect/http/Headers"
import type { Rpc } from "effect/rpc"
import { Publish, SetOverride } from "./Author.ts"
import { Edit, SetLike, SetParts, Vote } from "./PostOwner.ts"
import { LikeAll, PublishAll } from "./Publisher.ts"
import { AnswerFollow, RemoveFollower, SetBlock, SetFollow, SetMute } from "./UserTimeline.ts"

/** The writes that a later request can undo. A deletion is final, so a late copy of it does no harm. */
const reversible: ReadonlySet<string> = new Set([
  Publish,
  PublishAll,
  SetOverride,
  Edit,
  SetParts,
  SetLike,
  LikeAll,
  Vote,
  SetFollow,
  SetBlock,
  SetMute,
  AnswerFollow,
  RemoveFollower
].map(({ _tag }) => _tag))

const header = "ticket"

export const needsTicket = ({ _tag }: Rpc.Any): boolean => reversible.has(_tag)

export const withTicket = (headers: Headers.Headers, ticket: bigint): Headers.Headers =>
  Headers.set(headers, header, String(ticket))

export const ticketOf = (headers: Headers.Headers): bigint | undefined => {
  const text = headers[header]
  return text === undefined ? undefined : BigInt(text)
}
