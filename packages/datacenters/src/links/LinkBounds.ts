/** Limits of the links between datacenters, and the checks that all implementations share. */
import { Effect } from "effect"
import { AskRefused, LinkError, type OutgoingMessage } from "./DatacenterLinks.ts"

/** Maximum sizes in bytes. */
export const messageBytesMax = 64 * 1_024
export const questionBytesMax = 64 * 1_024
export const answerBytesMax = 512 * 1_024

export const messagesPerSendMax = 500
/** Parallel requests from one process to one other datacenter. */
export const asksUnderWayMax = 256
/** Parallel requests of one kind that one process answers. */
export const answersUnderWayMax = 64
/** Maximum unacknowledged messages from one datacenter to one reader. */
export const inFlightMax = 1_024
export const ackMillisDefault = 5_000

const refuse = (reason: string) => Effect.fail(new LinkError({ reason, cause: undefined }))

export const checkMessages = (
  messages: ReadonlyArray<OutgoingMessage>,
  datacenters: ReadonlyArray<string>
): Effect.Effect<void, LinkError> => {
  if (messages.length > messagesPerSendMax) {
    return refuse(`${messages.length} messages at once; ${messagesPerSendMax} are allowed`)
  }
  for (const { data, id, to } of messages) {
    if (!/^[\w-]{1,100}$/.test(id)) return refuse(`${JSON.stringify(id)} is no message id`)
    if (data.length > messageBytesMax) {
      return refuse(`a message of ${data.length} bytes; ${messageBytesMax} are allowed`)
    }
    if (to._tag === "One" && !datacenters.includes(to.datacenter)) {
      return refuse(`there is no other datacenter ${to.datacenter}`)
    }
  }
  return Effect.void
}

const isKind = (kind: string): boolean => /^[a-z][a-z0-9-]{0,31}$/.test(kind)

export const checkQuestion = (
  datacenter: string,
  kind: string,
  data: Uint8Array,
  datacenters: ReadonlyArray<string>
): Effect.Effect<void, AskRefused> => {
  const no = (reason: string) => Effect.fail(new AskRefused({ datacenter, reason }))
  if (!datacenters.includes(datacenter)) return no("there is no such other datacenter")
  if (!isKind(kind)) return no(`${JSON.stringify(kind)} is no kind of question`)
  return data.length > questionBytesMax
    ? no(`a question of ${data.length} bytes; ${questionBytesMax} are allowed`)
    : Effect.void
}

export const checkKind = (kind: string): Effect.Effect<void, LinkError> =>
  isKind(kind) ? Effect.void : refuse(`${JSON.stringify(kind)} is no kind of question`)

/** The error for a datacenter name that is not in the topology. This is a mistake in the calling code. */
export const noSuchOrigin = (origin: string): RangeError => new RangeError(`there is no other datacenter ${origin}`)
