/**
 * Which group a text addresses. Apps that know no groups post to one by beginning with its `@name`. The server and the
 * web app both ask this module, so the composer says what the server will do.
 */
import * as TextTokens from "../text/TextTokens.ts"
import type { GroupVisibility } from "./Groups.ts"

export interface Written {
  readonly text: string
  readonly spoiler: string
}

/** Usernames in lower case. */
export interface Names {
  /** The name with which the text begins. Invisible characters in it give a second reading; the visible one is first. */
  readonly first: ReadonlyArray<string>
  /** Names that may be meant as an address: after other names, joined to a word by `.` or `-`, or in the warning. */
  readonly unclear: ReadonlyArray<string>
}

const none: Names = { first: [], unclear: [] }

/** Also the letters and symbols that look like a space. */
const blank = /[\p{White_Space}\u115f\u1160\u2800\u3164\uffa0]/gu
/** With the replacements for what a program could not copy. */
const invisible = /[\p{Default_Ignorable_Code_Point}\p{Cf}\p{Cc}\ufffc\ufffd]/gu
const visible = /[^\p{White_Space}\u2800\p{Default_Ignorable_Code_Point}\p{Cf}\p{Cc}\ufffc\ufffd\p{M}]/u
const signs = /[@\ufe6b\uff20]/g

/** Its groups are the name, the words joined to it, and the domain. */
const handle = /@(\w+)((?:[.-]+\w+)*)(?:@([\p{L}\p{N}.:-]*))?/uy
/** What may stand between two handles: the punctuation of any script. */
const separator = /^(?!@)[ +|\p{P}]/u

/** `gap` replaces invisible characters. */
const cleaned = (text: string, gap: string): string =>
  text.replaceAll(blank, " ").replaceAll(invisible, gap).replaceAll(signs, "@").toLowerCase()

/** Full-width letters become plain ones. */
const asSeen = (text: string): string => cleaned(text.normalize("NFKC"), "")

const serverOf = (domain: string, host: string): "ours" | "other" | "unclear" => {
  if (domain === "" || (domain.startsWith(host) && !/^[.:-]*\w/.test(domain.slice(host.length)))) return "ours"
  return domain.includes(".") && !domain.startsWith(host.split(":")[0]!) ? "other" : "unclear"
}

const leading = (text: string, host: string): Names => {
  const first: Array<string> = []
  const unclear: Array<string> = []
  handle.lastIndex = Math.max(0, text.search(visible))
  for (let i = 0; i < TextTokens.mentionsMax; i++) {
    const match = handle.exec(text)
    if (match === null) break
    const server = serverOf(match[3] ?? "", host)
    if (i === 0 && server === "ours" && match[2] === "") first.push(match[1]!)
    else if (server !== "other") unclear.push(match[1]!)
    while (separator.test(text.charAt(handle.lastIndex))) handle.lastIndex++
  }
  return { first, unclear }
}

const inText = (text: string, host: string): Names => {
  if (text.charAt(text.search(visible)).search(signs) === -1) return none
  const [seen, typed] = [leading(asSeen(text), host), leading(cleaned(text, " "), host)]
  return {
    first: [...new Set([...seen.first, ...typed.first])],
    unclear: [...new Set([...seen.unclear, ...typed.unclear])]
  }
}

/** Returns the names by which a post may address a group. `host` is this server. */
export const namesOf = ({ spoiler, text }: Written, host: string): Names => {
  const names = inText(text, host)
  if (spoiler.search(signs) === -1) return names
  const { first, unclear } = inText(spoiler, host)
  return { ...names, unclear: [...names.unclear, ...first, ...unclear, ...TextTokens.namesOf(asSeen(spoiler), host)] }
}

/** Apps begin a reply with the names that its parent mentions. So these say nothing about whom the author means. */
export const inReplyTo = (names: Names, mentioned: ReadonlyArray<{ readonly username: string }>): Names => ({
  ...names,
  unclear: names.unclear.filter((name) => !mentioned.some(({ username }) => username.toLowerCase() === name))
})

/** Returns what an edit adds to the names, or moves to the beginning. */
export const addedBy = (after: Names, before: Names): Names => ({
  first: after.first.filter((name) => !before.first.includes(name)),
  unclear: after.unclear.filter((name) => !before.first.includes(name) && !before.unclear.includes(name))
})

interface NamedGroup {
  readonly username: string
  readonly visibility: GroupVisibility
}

export interface Addressed<Group> {
  /** The group with whose name the text begins. */
  readonly named: Group | undefined
  /** Another private group that the author may mean. Only a message or a private group's post may have one. */
  readonly doubted: Group | undefined
}

/** Finds the groups among `groups` that the names address. */
export const resolve = <Group extends NamedGroup>(names: Names, groups: ReadonlyArray<Group>): Addressed<Group> => {
  const called = (name: string) => groups.filter(({ username }) => username.toLowerCase() === name)
  const [named, ...others] = names.first.flatMap(called)
  const doubted = [...others, ...names.unclear.flatMap(called)]
    .find((group) => group.visibility === "private" && group !== named)
  return { named, doubted }
}

/** Returns a text of the group `username` in a form that leads into that group when an app sends it as a new post. */
export const withHandle = (text: string, username: string, host: string): string =>
  inText(text, host).first[0] === username.toLowerCase() ? text : `@${username} ${text}`

/** Splits off a handle as `withHandle` writes it. Undefined if the text begins otherwise. */
export const splitHandle = (text: string): { readonly name: string; readonly rest: string } | undefined => {
  const match = /^@(\w+)(?: |$)/.exec(text)
  return match === null ? undefined : { name: match[1]!.toLowerCase(), rest: text.slice(match[0].length) }
}
