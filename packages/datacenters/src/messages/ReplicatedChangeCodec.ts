/** Encodes replicated changes: a byte for the kind, then the fields. A flag says whether an optional field follows. */
import * as Media from "@rookery/domain/media/Media"
import type { ProfileSettings } from "@rookery/store/accounts/AccountStore"
import * as Bytes from "./ByteCodec.ts"
import { fitted } from "./FittedProfile.ts"
import { flagsOf, takeFlags } from "./FlagCodec.ts"
import {
  type ReplicatedAccount,
  type ReplicatedChange,
  type ReplicatedPoll,
  type Verdict,
  verdicts
} from "./ReplicatedChange.ts"
import * as ReplicatedPostCodec from "./ReplicatedPostCodec.ts"

/**
 * Numbers in the messages; never reuse one. Posts with tags or pictures have their own kind, which saves a byte in all
 * other posts.
 */
const kinds = {
  Account: 1,
  AccountCounts: 2,
  Post: 3,
  Tombstone: 4,
  Follow: 5,
  Answer: 6,
  Block: 7,
  Like: 8,
  Counts: 9,
  PostWithParts: 10,
  Poll: 11
} as const

/** Every kind from this number on must be written as `kind | length | fields`, so that earlier versions can skip it. */
const firstKindWithLength = 12

/** Most bytes of one text, and most fields of a profile. All are above the limits of the product. */
const nameBytesMax = 200
const textBytesMax = 64 * 1024
const fieldsMax = 16

/** Maximum options of a poll. A vote is a 32-bit number with one bit for each option. */
const optionsMax = 31

const putReplicatedAccount = (out: Bytes.ByteWriter, change: ReplicatedAccount): void => {
  Bytes.putId(out, change.id)
  Bytes.putNumber(out, change.version)
  Bytes.putByte(
    out,
    flagsOf(
      change.locked,
      change.bot,
      change.discoverable,
      change.suspended,
      change.gone,
      change.avatar !== null,
      change.header !== null,
      change.settings !== undefined
    )
  )
  Bytes.putText(out, change.username)
  Bytes.putText(out, change.displayName)
  Bytes.putText(out, change.note)
  Bytes.putNumber(out, change.fields.length)
  for (const { name, value } of change.fields) {
    Bytes.putText(out, name)
    Bytes.putText(out, value)
  }
  if (change.avatar !== null) Bytes.putText(out, change.avatar)
  if (change.header !== null) Bytes.putText(out, change.header)
  if (change.settings !== undefined) putSettings(out, change.settings)
}

const putSettings = (out: Bytes.ByteWriter, settings: ProfileSettings): void => {
  const { hideCollections, indexable, showFeatured, showMedia, showMediaReplies } = settings
  Bytes.putByte(out, flagsOf(indexable, hideCollections, showMedia, showMediaReplies, showFeatured))
  Bytes.putText(out, settings.avatarDescription)
  Bytes.putText(out, settings.headerDescription)
}

const takeSettings = (from: Bytes.ByteReader): ProfileSettings => {
  const [indexable, hideCollections, showMedia, showMediaReplies, showFeatured] = takeFlags(from, 5) as [
    boolean,
    boolean,
    boolean,
    boolean,
    boolean
  ]
  const [avatarDescription, headerDescription] = [
    Bytes.takeText(from, textBytesMax),
    Bytes.takeText(from, textBytesMax)
  ]
  return { indexable, hideCollections, showMedia, showMediaReplies, showFeatured, avatarDescription, headerDescription }
}

const takeFields = (from: Bytes.ByteReader): ReplicatedAccount["fields"] => {
  const count = Bytes.takeNumber(from)
  if (count > fieldsMax) throw new RangeError("too many profile fields")
  return Array.from({ length: count }, () => ({
    name: Bytes.takeText(from, textBytesMax),
    value: Bytes.takeText(from, textBytesMax)
  }))
}

const takeKey = (from: Bytes.ByteReader): string => {
  const key = Bytes.takeText(from, nameBytesMax)
  if (!Media.isKey(key)) throw new RangeError("invalid key of a picture")
  return key
}

const takeReplicatedAccount = (from: Bytes.ByteReader): ReplicatedAccount => {
  const id = Bytes.takeAccount(from)
  const version = Bytes.takeNumber(from)
  const [locked, bot, discoverable, suspended, gone, hasAvatar, hasHeader, hasSettings] = takeFlags(from, 8) as [
    boolean,
    boolean,
    boolean,
    boolean,
    boolean,
    boolean,
    boolean,
    boolean
  ]
  return {
    _tag: "Account",
    id,
    version,
    username: Bytes.takeText(from, nameBytesMax),
    displayName: Bytes.takeText(from, textBytesMax),
    note: Bytes.takeText(from, textBytesMax),
    locked,
    bot,
    discoverable,
    fields: takeFields(from),
    avatar: hasAvatar ? takeKey(from) : null,
    header: hasHeader ? takeKey(from) : null,
    suspended,
    gone,
    ...(hasSettings ? { settings: takeSettings(from) } : {})
  }
}

const putPoll = (out: Bytes.ByteWriter, change: ReplicatedPoll): void => {
  Bytes.putId(out, change.id)
  Bytes.putId(out, change.author)
  putNumbers(out, change.version, change.expiresAt, change.ballot, change.voters)
  Bytes.putByte(out, flagsOf(change.multiple, change.hideTotals))
  Bytes.putNumber(out, change.options.length)
  change.options.forEach((option, i) => {
    Bytes.putText(out, option)
    Bytes.putNumber(out, change.votes[i] ?? 0)
  })
}

const takePoll = (from: Bytes.ByteReader): ReplicatedPoll => {
  const ids = { id: Bytes.takePost(from), author: Bytes.takeAccount(from) }
  const numbers = {
    version: Bytes.takeNumber(from),
    expiresAt: Bytes.takeNumber(from),
    ballot: Bytes.takeCount(from),
    voters: Bytes.takeCount(from)
  }
  const [multiple, hideTotals] = takeFlags(from, 2) as [boolean, boolean]
  const count = Bytes.takeNumber(from)
  if (count > optionsMax) throw new RangeError("too many options")
  const options = Array.from(
    { length: count },
    () => [Bytes.takeText(from, textBytesMax), Bytes.takeCount(from)] as const
  )
  return {
    _tag: "Poll",
    ...ids,
    ...numbers,
    multiple,
    hideTotals,
    options: options.map(([option]) => option),
    votes: options.map(([, votes]) => votes)
  }
}

/** A verdict of a later version outranks all of ours. It counts as `removed`, which lets the follower see nothing. */
const takeVerdict = (from: Bytes.ByteReader): Verdict => {
  const verdict = Bytes.takeByte(from)
  if (verdict < verdicts.pending) throw new RangeError(`${verdict} is not a verdict`)
  return Math.min(verdict, verdicts.removed) as Verdict
}

const putIds = (out: Bytes.ByteWriter, one: bigint, other: bigint): void => {
  Bytes.putId(out, one)
  Bytes.putId(out, other)
}

const putNumbers = (out: Bytes.ByteWriter, ...numbers: ReadonlyArray<number>): void => {
  for (const number of numbers) Bytes.putNumber(out, number)
}

export const put = (out: Bytes.ByteWriter, change: ReplicatedChange): void => {
  Bytes.putByte(
    out,
    change._tag === "Post" && ReplicatedPostCodec.hasParts(change) ? kinds.PostWithParts : kinds[change._tag]
  )
  switch (change._tag) {
    case "Account":
      return putReplicatedAccount(out, fitted(change))
    case "AccountCounts":
      Bytes.putId(out, change.id)
      return putNumbers(out, change.version, change.followers, change.following, change.statuses, change.lastStatusAt)
    case "Post":
      ReplicatedPostCodec.put(out, change)
      return ReplicatedPostCodec.hasParts(change) ? ReplicatedPostCodec.putParts(out, change) : undefined
    case "Tombstone":
      putIds(out, change.id, change.author)
      return putNumbers(out, change.deletedAt)
    case "Follow":
      putIds(out, change.follower, change.followee)
      putNumbers(out, change.version)
      return Bytes.putByte(out, flagsOf(change.active, change.asked))
    case "Answer":
      putIds(out, change.follower, change.followee)
      putNumbers(out, change.version)
      return Bytes.putByte(out, change.verdict)
    case "Block":
      putIds(out, change.account, change.target)
      putNumbers(out, change.version)
      return Bytes.putByte(out, flagsOf(change.active))
    case "Like":
      putIds(out, change.account, change.post)
      putNumbers(out, change.version)
      return Bytes.putByte(out, flagsOf(change.active))
    case "Counts":
      Bytes.putId(out, change.post)
      return putNumbers(out, change.version, change.likes, change.reposts, change.replies)
    case "Poll":
      return putPoll(out, change)
  }
}

const scratch = Bytes.writer(4096)

/** The size of an encoded change, in bytes. */
export const bytesOf = (change: ReplicatedChange): number => {
  scratch.length = 0
  put(scratch, change)
  return scratch.length
}

const takers: Readonly<Record<number, (from: Bytes.ByteReader) => ReplicatedChange>> = {
  [kinds.Account]: takeReplicatedAccount,
  [kinds.AccountCounts]: (from) => ({
    _tag: "AccountCounts",
    id: Bytes.takeAccount(from),
    version: Bytes.takeNumber(from),
    followers: Bytes.takeCount(from),
    following: Bytes.takeCount(from),
    statuses: Bytes.takeCount(from),
    lastStatusAt: Bytes.takeNumber(from)
  }),
  [kinds.Post]: ReplicatedPostCodec.take,
  [kinds.PostWithParts]: ReplicatedPostCodec.takeWithParts,
  [kinds.Tombstone]: (from) => ({
    _tag: "Tombstone",
    id: Bytes.takePost(from),
    author: Bytes.takeAccount(from),
    deletedAt: Bytes.takeNumber(from)
  }),
  [kinds.Follow]: (from) => {
    const pair = {
      follower: Bytes.takeAccount(from),
      followee: Bytes.takeAccount(from),
      version: Bytes.takeNumber(from)
    }
    const [active, asked] = takeFlags(from, 2) as [boolean, boolean]
    return { _tag: "Follow", ...pair, active, asked }
  },
  [kinds.Answer]: (from) => ({
    _tag: "Answer",
    follower: Bytes.takeAccount(from),
    followee: Bytes.takeAccount(from),
    version: Bytes.takeNumber(from),
    verdict: takeVerdict(from)
  }),
  [kinds.Block]: (from) => ({
    _tag: "Block",
    account: Bytes.takeAccount(from),
    target: Bytes.takeAccount(from),
    version: Bytes.takeNumber(from),
    active: takeFlags(from, 1)[0]!
  }),
  [kinds.Like]: (from) => ({
    _tag: "Like",
    account: Bytes.takeAccount(from),
    post: Bytes.takePost(from),
    version: Bytes.takeNumber(from),
    active: takeFlags(from, 1)[0]!
  }),
  [kinds.Counts]: (from) => ({
    _tag: "Counts",
    post: Bytes.takePost(from),
    version: Bytes.takeNumber(from),
    likes: Bytes.takeCount(from),
    reposts: Bytes.takeCount(from),
    replies: Bytes.takeCount(from)
  }),
  [kinds.Poll]: takePoll
}

/** Skips the next change if only a later version knows its kind. Throws `RangeError` if it is cut off. */
export const skipUnknown = (from: Bytes.ByteReader): boolean => {
  const kind = from.bytes[from.at] ?? 0
  if (kind < firstKindWithLength || kind in takers) return false
  from.at++
  Bytes.takeBlock(from)
  return true
}

/** Reads one change. Throws `RangeError` if it is invalid. */
export const take = (from: Bytes.ByteReader): ReplicatedChange => {
  const taker = takers[Bytes.takeByte(from)]
  if (taker === undefined) throw new RangeError("a change of an unknown kind")
  return taker(from)
}
