/**
 * Encodes the quoted post, the link and the audience of replicated posts, and whether they were imported, as extensions
 * after a message's last change. The reactions of likes and counters, and the custom fields of profiles, go there too.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import { mentionsMax } from "@rookery/domain/text/TextTokens"
import { Result } from "effect"
import * as ByteCodec from "./ByteCodec.ts"
import * as Extensions from "./Extensions.ts"
import * as ReactionCodec from "./ReactionCodec.ts"
import { markOf, type ReplicatedChange, type ReplicatedPost } from "./ReplicatedChange.ts"

const fields = {
  quoted: 1,
  link: 2,
  group: 3,
  imported: 4,
  reactions: 5,
  custom: 6,
  commentOn: 7,
  onlyMe: 8,
  narrowed: 9,
  rootAuthor: 10
} as const

/** A name in the DNS has at most 253 characters. */
const hostBytesMax = 2_048

const valueOf = (id: bigint, host?: string): Uint8Array => {
  const out = ByteCodec.writer(64)
  ByteCodec.putId(out, id)
  if (host !== undefined) ByteCodec.putText(out, host)
  return ByteCodec.bytesOf(out)
}

/** The id of the group or the root, if there is one, and then those of the mentioned people. */
const idsValueOf = (ids: ReadonlyArray<bigint>): Uint8Array => {
  const out = ByteCodec.writer(64)
  for (const id of ids) ByteCodec.putId(out, id)
  return ByteCodec.bytesOf(out)
}

/** `item` is the place of the change in its message, from 1. */
export const put = (out: ByteCodec.ByteWriter, change: ReplicatedChange, item: number): void => {
  const reactions = ReactionCodec.valueOf(change)
  if (reactions !== undefined) Extensions.put(out, { field: fields.reactions, item, value: reactions })
  if (change._tag === "Account" && change.custom !== undefined) {
    Extensions.put(out, { field: fields.custom, item, value: Buffer.from(change.custom) })
  }
  if (change._tag !== "Post") return
  const { commentOn, group, groupMentions = [], imported, link, narrowed, onlyMe, quoted, rootAuthor } = change
  if (imported) Extensions.put(out, { field: fields.imported, item, value: new Uint8Array() })
  if (group !== undefined) {
    Extensions.put(out, { field: fields.group, item, value: idsValueOf([group, ...groupMentions]) })
  }
  if (commentOn !== undefined) {
    Extensions.put(out, { field: fields.commentOn, item, value: idsValueOf([commentOn, ...groupMentions]) })
  }
  if (rootAuthor !== undefined) Extensions.put(out, { field: fields.rootAuthor, item, value: valueOf(rootAuthor) })
  if (onlyMe) Extensions.put(out, { field: fields.onlyMe, item, value: idsValueOf(groupMentions) })
  if (narrowed !== undefined) {
    const value = ByteCodec.writer(8)
    ByteCodec.putNumber(value, narrowed)
    Extensions.put(out, { field: fields.narrowed, item, value: ByteCodec.bytesOf(value) })
  }
  if (quoted !== undefined) Extensions.put(out, { field: fields.quoted, item, value: valueOf(quoted) })
  if (link === undefined) return
  Extensions.put(out, { field: fields.link, item, value: link ? valueOf(link.id, link.host) : new Uint8Array() })
}

const hasAny = (change: ReplicatedChange): boolean =>
  change._tag === "Post"
    ? (change.quoted ?? markOf(change) ?? change.narrowed ?? change.imported) !== undefined || change.link !== undefined
    : (change._tag === "Account" ? change.custom : ReactionCodec.valueOf(change)) !== undefined

/** The bytes that `put` writes, at most. */
export const bytesOf = (change: ReplicatedChange, itemsMax: number): number => {
  if (!hasAny(change)) return 0
  const out = ByteCodec.writer(64)
  put(out, change, itemsMax)
  return out.length
}

const linkOf = (value: Uint8Array): Exclude<ReplicatedPost["link"], undefined> => {
  const from = ByteCodec.reader(value)
  return value.length === 0 ? null : { id: ByteCodec.takeId(from), host: ByteCodec.takeText(from, hostBytesMax) }
}

const customOf = (value: Uint8Array): string => {
  const text = CustomFields.textOf(Buffer.from(value).toString())
  return Result.getOrThrowWith(text, (reason) => new RangeError(reason))
}

/** `takeMark` reads what comes before the mentioned people. */
const withMentions = <Mark>(value: Uint8Array, takeMark: (from: ByteCodec.ByteReader) => Mark) => {
  const from = ByteCodec.reader(value)
  const mark = takeMark(from)
  const groupMentions: Array<AccountId> = []
  while (!ByteCodec.isAtEnd(from) && groupMentions.length < mentionsMax) groupMentions.push(ByteCodec.takeAccount(from))
  return { ...mark, groupMentions }
}

/** Reads the rest of a message. Returns a function that adds the extensions to the change at position `item`. */
export const take = (from: ByteCodec.ByteReader): (change: ReplicatedChange, item: number) => ReplicatedChange => {
  const customs = Extensions.take({ ...from }, fields.custom)
  const groups = Extensions.take({ ...from }, fields.group)
  const comments = Extensions.take({ ...from }, fields.commentOn)
  const rootAuthors = Extensions.take({ ...from }, fields.rootAuthor)
  const onlyMes = Extensions.take({ ...from }, fields.onlyMe)
  const narrowings = Extensions.take({ ...from }, fields.narrowed)
  const reactions = Extensions.take({ ...from }, fields.reactions)
  const imports = Extensions.take({ ...from }, fields.imported)
  const [quotes, links] = [Extensions.take({ ...from }, fields.quoted), Extensions.take(from, fields.link)]
  return (change, item) => {
    if (reactions.has(item)) return ReactionCodec.complete(change, reactions.get(item)!)
    if (change._tag === "Account" && customs.has(item)) return { ...change, custom: customOf(customs.get(item)!) }
    const [quoted, link, group] = [quotes.get(item), links.get(item), groups.get(item)]
    const [comment, onlyMe, narrowed] = [comments.get(item), onlyMes.get(item), narrowings.get(item)]
    const any = quoted ?? link ?? group ?? comment ?? onlyMe ?? narrowed ?? imports.get(item)
    return change._tag !== "Post" || any === undefined ? change : {
      ...change,
      ...(quoted && { quoted: ByteCodec.takePost(ByteCodec.reader(quoted)) }),
      ...(link && { link: linkOf(link) }),
      ...(group && withMentions(group, (value) => ({ group: ByteCodec.takeAccount(value) }))),
      ...(comment && withMentions(comment, (value) => ({ commentOn: ByteCodec.takePost(value) }))),
      ...(rootAuthors.has(item) && { rootAuthor: ByteCodec.takeAccount(ByteCodec.reader(rootAuthors.get(item)!)) }),
      ...(onlyMe && withMentions(onlyMe, () => ({ onlyMe: true as const }))),
      ...(narrowed && { narrowed: ByteCodec.takeNumber(ByteCodec.reader(narrowed)) }),
      ...(imports.has(item) && { imported: true as const })
    }
  }
}
