/**
 * Says what each person must never get, whatever the order of arrival. Where the order decides, it allows both results.
 *
 * A *source* is a person or a private group, and a *tie* is a reader's follow or membership. Each version of a private
 * post has a word of its own. Time is the number of the story's step.
 */

export const make = () => ({
  now: 1,
  ties: new Map(),
  /** The text of each word: its post, the step up to which its cell knew all restrictions, and whom its author blocked. */
  texts: new Map(),
  posts: [],
  /** The step at which each lock of a source began. */
  locks: new Map(),
  /** The step at which the cell of each limited person knew of the limit. */
  limits: new Map(),
  /** What limited people have sent to strangers. */
  held: []
})

export const tieOf = ({ ties }, reader, source) => {
  const key = `${reader.name} ${source.name}`
  if (!ties.has(key)) {
    ties.set(key, {
      reader,
      source,
      /** The reader must not get the texts of later steps. */
      shutAt: 0,
      /** The step at which the source's present block or ban of the reader began. */
      blockedAt: undefined,
      /** Whether a follow may stand, wait for approval, or be on its way. */
      isWanted: false,
      /** Whether the follow stood when the cells last agreed, and nothing has touched it since. */
      isSteady: false,
      /** Whether a block has stood at some time since the cells last agreed. */
      wasBlocked: false,
      hasMessaged: false
    })
  }
  return ties.get(key)
}

/** A follow counts at once in the reader's cell, so it opens the texts from before the oldest barrier. */
const reopen = (model, tie) => {
  if (!tie.isWanted) return
  const barriers = [tie.blockedAt, model.locks.get(tie.source), model.limits.get(tie.reader)]
  tie.shutAt = Math.max(tie.shutAt, Math.min(...barriers.map((step) => step ?? Infinity)))
}

const reopenAll = (model) => model.ties.forEach((tie) => reopen(model, tie))

const releaseHeld = (model, isReleased) => void (model.held = model.held.filter((item) => !isReleased(item)))

export const follow = (model, reader, source) => {
  reopen(model, Object.assign(tieOf(model, reader, source), { isWanted: true }))
  releaseHeld(model, ({ from, to }) => from === source && to === reader)
}

export const approve = (model, reader, source) => {
  const tie = tieOf(model, reader, source)
  if (tie.isWanted) tie.shutAt = Infinity
}

/** For an unfollow, and for the removal of a follower whose latest follow the source has heard of. */
export const end = (model, reader, source) => {
  const tie = tieOf(model, reader, source)
  Object.assign(tie, { shutAt: Math.min(tie.shutAt, model.now), isWanted: false, isSteady: false })
}

/** A follow that is still on its way may arrive after the block has been lifted. */
export const block = (model, reader, source, isFollowOnItsWay) => {
  const tie = tieOf(model, reader, source)
  const isWanted = tie.isWanted && isFollowOnItsWay
  end(model, reader, source)
  Object.assign(tie, { isWanted, blockedAt: tie.blockedAt ?? model.now, wasBlocked: true })
  if (!source.isGroup) end(model, source, reader)
}

export const unblock = (model, reader, source) => {
  reopen(model, Object.assign(tieOf(model, reader, source), { blockedAt: undefined }))
  for (const { blocked, post } of model.texts.values()) if (post.author === source) blocked.delete(reader)
}

export const lock = (model, source) => void model.locks.set(source, model.locks.get(source) ?? model.now)

export const unlock = (model, source) => {
  model.locks.delete(source)
  reopenAll(model)
}

export const limit = (model, person) => void model.limits.set(person, model.limits.get(person) ?? model.now)

export const liftLimit = (model, person) => {
  model.limits.delete(person)
  reopenAll(model)
  releaseHeld(model, ({ from }) => from === person)
}

/** Records a version of a private post. A group's owner sees its posts whoever blocks them. */
export const write = (model, post, word, knownUpTo) => {
  const blocked = [...model.ties.values()]
    .filter(({ blockedAt, source }) => source === post.author && blockedAt !== undefined)
    .map(({ reader }) => reader)
    .filter((reader) => reader !== post.source?.owner)
  model.texts.set(word, { post, knownUpTo, blocked: new Set(blocked) })
  post.word = word
}

/** Whether the reader neither follows the source nor has ever written to them. */
export const isStranger = ({ hasMessaged, isWanted }) => !hasMessaged && !isWanted

/** Records a message, a mention or a like, whose notification has this `type` and is about this `post`. */
export const reach = (model, from, to, type, post) => {
  if (model.limits.has(from) && isStranger(tieOf(model, to, from))) model.held.push({ from, to, type, post })
  if (post.recipient !== to) return
  tieOf(model, from, to).hasMessaged = true
  releaseHeld(model, (item) => item.from === to && item.to === from)
}

export const mayGet = (model, reader, word) => {
  const { blocked, knownUpTo, post } = model.texts.get(word)
  if (reader === post.author || reader === post.source?.owner) return true
  if (blocked.has(reader)) return false
  if (reader === post.root?.author) return true
  return post.source === undefined ? reader === post.recipient : knownUpTo <= tieOf(model, reader, post.source).shutAt
}

/** Takes over the state of a tie once all cells agree, which ends the doubt about follows that were on their way. */
export const agree = (model, tie, { following, requested }) => {
  const shutAt = following ? Infinity : Math.min(tie.shutAt, model.now)
  const wasBlocked = tie.blockedAt !== undefined
  Object.assign(tie, { shutAt, wasBlocked, isWanted: following || requested, isSteady: following })
}
