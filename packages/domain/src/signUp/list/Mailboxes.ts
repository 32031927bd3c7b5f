/**
 * Reads addresses as mail programs copy them. A parser of RFC 5322 would drop or merge a mistyped recipient, who must
 * get a row of their own here.
 */
import { isPublic } from "../../accounts/EmailAddress.ts"

export interface Mailbox {
  /** As it was typed, so it may be invalid or empty. */
  readonly email: string
  readonly name: string
}

/** Without what copying and keyboards add: a link's scheme, brackets, invisible marks, and full-width forms. */
const plain = (text: string): string =>
  text.replaceAll(/[\u200B-\u200F\u202A-\u202E\u2060-\u2069\uFEFF]/g, "")
    .replaceAll(/[\uFF01-\uFF5E]/g, (wide) => wide.normalize("NFKC"))
    .trim().replace(/^[<(["']?(?:mailto:|smtp:)?/i, "").replace(/[>)\]"']?[,;]?$/, "").trim()

/** Also a mistyped one, such as `ada.example.org`. */
export const resemblesAddress = (word: string): boolean =>
  word.includes("@", 1) || (word.split(".").length > 2 && /\.[a-z]{2,6}$/.test(word))

const tokens = /"[^"]{0,200}"|<[^<>]{0,300}>|\([^()]{0,200}\)|[,;]|<?[^\s,;<"(]+/g

interface Part {
  readonly words: Array<string>
  email?: string
  isBracketed?: boolean
  /** The comma or semicolon after it. */
  end?: string
}

const partsOf = (line: string): ReadonlyArray<Part> => {
  const text = line.replaceAll(/[，、،]/g, ",").replaceAll(/[；؛]/g, ";")
    // Outlook writes a link's target after its text.
    .replaceAll(/(?<=\w)<mailto:[^<>]{0,300}>/g, "")
    // A label, such as "To:".
    .replace(/^\p{L}{1,10}(?:: |：)/u, "")
  const parts: Array<Part> = [{ words: [] }]
  for (const token of text.match(tokens) ?? []) {
    const last = parts.at(-1)!
    const isClosed = last.email !== undefined || last.end !== undefined
    const email = plain(token)
    if (token === "," || token === ";") last.end = token
    else if (token.startsWith("<") || (resemblesAddress(email) && !email.includes(" "))) {
      const address = { email, isBracketed: "<([".includes(token[0]!) }
      // In place of a name, programs repeat the address.
      const isRepeated = last.end === undefined && last.email?.toLowerCase() === email.toLowerCase()
      if (isClosed && !isRepeated) parts.push({ words: [], ...address })
      else Object.assign(last, address)
    } else if (!isClosed) last.words.push(token)
    else if (last.end !== undefined || !token.startsWith("(")) parts.push({ words: [token] })
    else if (last.words.length === 0) Object.assign(last, { words: [token.slice(1, -1)], isBracketed: true })
  }
  return parts.filter(({ email, words }) => email !== undefined || words.length > 0)
}

const nameOf = ({ words }: Part): string => {
  const name = words.join(" ").replaceAll(/["\\]/g, "")
  return name.startsWith("'") && name.endsWith("'") ? name.slice(1, -1) : name
}

/** Reads `"Birk, Ada" <ada@example.org>; bob@example.org`. Undefined for a line that is rather a table's row. */
export const inLine = (line: string): ReadonlyArray<Mailbox> | undefined => {
  const parts = partsOf(line)
  const addressed = parts.filter(({ email }) => email !== undefined)
  const isList = addressed.some(({ isBracketed, words }) => isBracketed && (words.length > 0 || addressed.length > 1))
    ? addressed.length > 1 || (parts.at(-1) === addressed[0] && !line.trim().includes("\t"))
    : parts.length > 0 && parts.every(({ words }) => words.length === 0)
  if (!isList) return undefined
  const hasSemicolons = parts.some(({ end }) => end === ";")
  /** A comma stands in `Lund, Bob <…>`, but also after somebody without an address. */
  const isOneName = (before: Part | undefined, after: Part | undefined): boolean => {
    if (before?.end !== "," || before.email !== undefined || after?.email === undefined) return false
    if (after.words.length === 0 || [before, after].some(({ words }) => words[0]!.startsWith('"'))) return false
    const single = [before, after].filter(({ words }) => words.length === 1).length
    return !/\d/.test(nameOf(before)) && (hasSemicolons || single >= (parts.length === 2 ? 1 : 2))
  }
  return parts.flatMap((part, at) => {
    if (isOneName(part, parts[at + 1])) return []
    const named = isOneName(parts[at - 1], part) ? [parts[at - 1]!, part] : [part]
    return { email: part.email ?? "", name: named.map(nameOf).join(", ") }
  })
}

/** A cell has an address, or one recipient such as `Ada <ada@example.org>`. */
export const inCell = (cell: string): Mailbox => {
  const found = cell.endsWith(">") ? inLine(cell) : undefined
  return found?.length === 1 ? found[0]! : { email: plain(cell), name: "" }
}

/** Not a password such as `P@ssw0rd`. */
export const isAddress = (cell: string): boolean => /[@＠]/.test(cell) && isPublic(inCell(cell).email)
