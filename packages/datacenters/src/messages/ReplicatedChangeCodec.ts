/** Encodes replicated changes: a byte for the kind, then the fields. A flag says whether an optional field follows. */
import * as Media from "@rookery/domain/media/Media"
import type { ProfileSettings } from "@rookery/store/accounts/AccountStore"
import * as ByteCodec from "./ByteCodec.ts"
import { fitted } from "./FittedProfile.ts"
import { flagsOf, takeFlags } from "./FlagCodec.ts"
import {
  kinds,
  type ReplicatedAccount,
  type ReplicatedChange,
  type ReplicatedPoll,
  type Verdict,
  verdicts
} from "./ReplicatedChange.ts"
import * as ReplicatedPostCodec from "./ReplicatedPostCodec.ts"

/** Every kind from this number on must be written as `kind | length | fields`, so that earlier versions can skip it. */
const firstKindWithLength = 12

/** Most bytes of one text, and most fields of a profile. All are above the limits of the product. */
const nameBytesMax = 200
const textBytesMax = 64 * 1024
const fieldsMax = 16

/** Maximum options of a poll. A vote is a 32-bit number with one bit for each option. */
const optionsMax = 31

const putReplicatedAccount = (out: ByteCodec.ByteWriter, change: ReplicatedAccount): void => {
  ByteCodec.putId(out, change.id)
  ByteCodec.putNumber(out, change.version)
  ByteCodec.putByte(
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
  ByteCodec.putText(out, change.username)
  ByteCodec.putText(out, change.displayName)
  ByteCodec.putText(out, change.note)
  ByteCodec.putNumber(out, change.fields.length)
  for (const { name, value } of change.fields) {
    ByteCodec.putText(out, name)
    ByteCodec.putText(out, value)
  }
  if (change.avatar !== null) ByteCodec.putText(out, change.avatar)
  if (change.header !== null) ByteCodec.putText(out, change.header)
  if (change.settings !== undefined) putSettings(out, change.settings)
}

const putSettings = (out: ByteCodec.ByteWriter, settings: ProfileSettings): void => {
  const { hideCollections, indexable, showFeatured, showMedia, showMediaReplies } = settings
  ByteCodec.putByte(out, flagsOf(indexable, hideCollections, showMedia, showMediaReplies, showFeatured))
  ByteCodec.putText(out, settings.avatarDescription)
  ByteCodec.putText(out, settings.headerDescription)
}

const takeSettings = (from: ByteCodec.ByteReader): ProfileSettings => {
  const [indexable, hideCollections, showMedia, showMediaReplies, showFeatured] = takeFlags(from, 5) as [
    boolean,
    boolean,
    boolean,
    boolean,
    boolean
  ]
  const [avatarDescription, headerDescription] = [
    ByteCodec.takeText(from, textBytesMax),
    ByteCodec.takeText(from, textBytesMax)
  ]
  return { indexable, hideCollections, showMedia, showMediaReplies, showFeatured, avatarDescription, headerDescription }
}

const takeFields = (from: ByteCodec.ByteReader): ReplicatedAccount["fields"] => {
  const count = ByteCodec.takeNumber(from)
  if (count > fieldsMax) throw new RangeError("too many profile fields")
  return Array.from({ length: count }, () => ({
    name: ByteCodec.takeText(from, textBytesMax),
    value: ByteCodec.takeText(from, textBytesMax)
  }))
}

const takeKey = (from: ByteCodec.ByteReader): string => {
  const key = ByteCodec.takeText(from, nameBytesMax)
  if (!Media.isKey(key)) throw new RangeError("invalid key of a picture")
  return key
}

const takeReplicatedAccount = (from: ByteCodec.ByteReader): ReplicatedAccount => {
  const id = ByteCodec.takeAccount(from)
  const version = ByteCodec.takeNumber(from)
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
    username: ByteCodec.takeText(from, nameBytesMax),
    displayName: ByteCodec.takeText(from, textBytesMax),
    note: ByteCodec.takeText(from, textBytesMax),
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

const putPoll = (out: ByteCodec.ByteWriter, change: ReplicatedPoll): void => {
  ByteCodec.putId(out, change.id)
  ByteCodec.putId(out, change.author)
  putNumbers(out, change.version, change.expiresAt, change.ballot, change.voters)
  ByteCodec.putByte(out, flagsOf(change.multiple, change.hideTotals))
  ByteCodec.putNumber(out, change.options.length)
  change.options.forEach((option, i) => {
    ByteCodec.putText(out, option)
    ByteCodec.putNumber(out, change.votes[i] ?? 0)
  })
}

const takePoll = (from: ByteCodec.ByteReader): ReplicatedPoll => {
  const ids = { id: ByteCodec.takePost(from), author: ByteCodec.takeAccount(from) }
  const numbers = {
    version: ByteCodec.takeNumber(from),
    expiresAt: ByteCodec.takeNumber(from),
    ballot: ByteCodec.takeCount(from),
    voters: ByteCodec.takeCount(from)
  }
  const [multiple, hideTotals] = takeFlags(from, 2) as [boolean, boolean]
  const count = ByteCodec.takeNumber(from)
  if (count > optionsMax) throw new RangeError("too many options")
  const options = Array.from(
    { length: count },
    () => [ByteCodec.takeText(from, textBytesMax), ByteCodec.takeCount(from)] as const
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
const takeVerdict = (from: ByteCodec.ByteReader): Verdict => {
  const verdict = ByteCodec.takeByte(from)
  if (verdict < verdicts.pending) throw new RangeError(`${verdict} is not a verdict`)
  return Math.min(verdict, verdicts.removed) as Verdict
}

const putIds = (out: ByteCodec.ByteWriter, one: bigint, other: bigint): void => {
  ByteCodec.putId(out, one)
  ByteCodec.putId(out, other)
}

const putNumbers = (out: ByteCodec.ByteWriter, ...numbers: ReadonlyArray<number>): void => {
  for (const number of numbers) ByteCodec.putNumber(out, number)
}

export const put = (out: ByteCodec.ByteWriter, change: ReplicatedChange): void => {
  ByteCodec.putByte(
    out,
    change._tag === "Post" && ReplicatedPostCodec.hasParts(change) ? kinds.PostWithParts : kinds[change._tag]
  )
  switch (change._tag) {
    case "Account":
      return putReplicatedAccount(out, fitted(change))
    case "AccountCounts":
      ByteCodec.putId(out, change.id)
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
      return ByteCodec.putByte(out, flagsOf(change.active, change.asked))
    case "Answer":
      putIds(out, change.follower, change.followee)
      putNumbers(out, change.version)
      return ByteCodec.putByte(out, change.verdict)
    case "Block":
      putIds(out, change.account, change.target)
      putNumbers(out, change.version)
      return ByteCodec.putByte(out, flagsOf(change.active))
    case "Like":
      putIds(out, change.account, change.post)
      putNumbers(out, change.version)
      return ByteCodec.putByte(out, flagsOf(change.active))
    case "Counts":
      ByteCodec.putId(out, change.post)
      return putNumbers(out, change.version, change.likes, change.reposts, change.replies)
    case "Poll":
      return putPoll(out, change)
  }
}

const scratch = ByteCodec.writer(4096)

/** The size of an encoded change, in bytes. */
export const bytesOf = (change: ReplicatedChange): number => {
  scratch.length = 0
  put(scratch, change)
  return scratch.length
}

const takers: Readonly<Record<number, (from: ByteCodec.ByteReader) => ReplicatedChange>> = {
  [kinds.Account]: takeReplicatedAccount,
  [kinds.AccountCounts]: (from) => ({
    _tag: "AccountCounts",
    id: ByteCodec.takeAccount(from),
    version: ByteCodec.takeNumber(from),
    followers: ByteCodec.takeCount(from),
    following: ByteCodec.takeCount(from),
    statuses: ByteCodec.takeCount(from),
    lastStatusAt: ByteCodec.takeNumber(from)
  }),
  [kinds.Post]: ReplicatedPostCodec.take,
  [kinds.PostWithParts]: ReplicatedPostCodec.takeWithParts,
  [kinds.Tombstone]: (from) => ({
    _tag: "Tombstone",
    id: ByteCodec.takePost(from),
    author: ByteCodec.takeAccount(from),
    deletedAt: ByteCodec.takeNumber(from)
  }),
  [kinds.Follow]: (from) => {
    const pair = {
      follower: ByteCodec.takeAccount(from),
      followee: ByteCodec.takeAccount(from),
      version: ByteCodec.takeNumber(from)
    }
    const [active, asked] = takeFlags(from, 2) as [boolean, boolean]
    return { _tag: "Follow", ...pair, active, asked }
  },
  [kinds.Answer]: (from) => ({
    _tag: "Answer",
    follower: ByteCodec.takeAccount(from),
    followee: ByteCodec.takeAccount(from),
    version: ByteCodec.takeNumber(from),
    verdict: takeVerdict(from)
  }),
  [kinds.Block]: (from) => ({
    _tag: "Block",
    account: ByteCodec.takeAccount(from),
    target: ByteCodec.takeAccount(from),
    version: ByteCodec.takeNumber(from),
    active: takeFlags(from, 1)[0]!
  }),
  [kinds.Like]: (from) => ({
    _tag: "Like",
    account: ByteCodec.takeAccount(from),
    post: ByteCodec.takePost(from),
    version: ByteCodec.takeNumber(from),
    active: takeFlags(from, 1)[0]!
  }),
  [kinds.Counts]: (from) => ({
    _tag: "Counts",
    post: ByteCodec.takePost(from),
    version: ByteCodec.takeNumber(from),
    likes: ByteCodec.takeCount(from),
    reposts: ByteCodec.takeCount(from),
    replies: ByteCodec.takeCount(from)
  }),
  [kinds.Poll]: takePoll
}

/** Skips the next change if only a later version knows its kind. Throws `RangeError` if it is cut off. */
export const skipUnknown = (from: ByteCodec.ByteReader): boolean => {
  const kind = from.bytes[from.at] ?? 0
  if (kind < firstKindWithLength || kind in takers) return false
  from.at++
  ByteCodec.takeBlock(from)
  return true
}

/** Reads one change. Throws `RangeError` if it is invalid. */
export const take = (from: ByteCodec.ByteReader): ReplicatedChange => {
  const taker = takers[ByteCodec.takeByte(from)]
  if (taker === undefined) throw new RangeError("a change of an unknown kind")
  return taker(from)
}
