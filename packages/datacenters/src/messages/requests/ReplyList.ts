/** Replies in an answer. As JSON objects, a full read of them would exceed the size of a message. */
import { PostId } from "@rookery/domain/ids/Ids"
import { readMax, type Reply } from "@rookery/domain/posts/Replies"
import { Schema } from "effect"

/** The id, the parent, and whether the author wrote it. */
const replyBytes = 17

/** Branches and the author's own thread each have up to `readMax` replies. */
export const Bytes = Schema.Uint8ArrayFromBase64.check(
  Schema.makeFilter(({ length }) =>
    (length % replyBytes === 0 && length <= 2 * readMax * replyBytes) || "expected a list of replies"
  )
)

export const encode = (replies: ReadonlyArray<Reply>): Uint8Array => {
  const view = new DataView(new ArrayBuffer(replies.length * replyBytes))
  replies.forEach(({ id, isByAuthor, parent }, i) => {
    view.setBigInt64(i * replyBytes, id)
    view.setBigInt64(i * replyBytes + 8, parent)
    view.setUint8(i * replyBytes + 16, Number(isByAuthor))
  })
  return new Uint8Array(view.buffer)
}

export const decode = ({ buffer, byteLength, byteOffset }: Uint8Array): ReadonlyArray<Reply> => {
  const view = new DataView(buffer, byteOffset, byteLength)
  return Array.from({ length: byteLength / replyBytes }, (_, i) => ({
    id: PostId.make(view.getBigInt64(i * replyBytes)),
    parent: PostId.make(view.getBigInt64(i * replyBytes + 8)),
    isByAuthor: view.getUint8(i * replyBytes + 16) === 1
  }))
}
