/** Hides the signs that people type without meaning markup: in faces, paths and the names of files. */

/** Punctuation without a meaning, which a backslash can escape like the sign that it hides. */
export const hidden = "%"
export const hide = (signs: string): string => hidden.repeat(signs.length)

/** The shrug, the star's keycap, and names in programs. */
const fixed = /\\_\(ツ\)_\/|\*\ufe0f?\u20e3|__[a-z0-9]+__(?=\.[a-z]|\()|__(?:init|main|name|proto|pycache|tests)__/gi

/** The name of a custom emoji, and a figure that lies on the floor, such as `_(:3」∠)_`. */
const withOwnUnderscores = /(?<![a-z0-9]):\w{2,64}:|_\((?:[:：][3зЗ]|┐)[^()\n]{1,8}\)_/gi

/** Code comes first, so that its backticks are passed over. Then a backtick for an apostrophe, and short brackets. */
const candidates = /`[^`\n]{0,200}`|[a-z]`(?:[dmnst]|ll|re|ve)\b|[(（][^()（）\n]{2,14}[)）]/gi

/** Such as `(*´ω｀*)`: it has eyes or a mouth, and no word. */
const isFace = (text: string): boolean =>
  /[´｀^＾ω∀▽дД・･ﾟ≧◕￣]/.test(text) && !/[0-9]|[a-z\u3041-\u30fa\u4e00-\u9fff]{2}/i.test(text)

const withoutFace = (found: string): string => {
  if (found.split("`").length > 2) return found
  return /^[a-z]/i.test(found) || isFace(found) ? found.replaceAll(/[*_~`\\]/g, hidden) : found
}

/** A drive, a server, a variable or dots, with which a path of Windows begins. */
const root = /\b[a-z]:\\|\\\\\w|%\w{1,30}%\\|^\.\.?\\/i

/** A backslash escapes only a sign that could be markup in its place. */
const withoutIdleBackslashes = (word: string, isFirst: boolean): string =>
  word.replaceAll(/\\.?/g, (pair, at: number) => {
    const isNeeded = /[*_~`[\]|@#]/.test(pair === "\\\\" ? word.charAt(at + 2) : pair) ||
      (isFirst && at < 10 && /^(?:\\[-+>]|[0-9]{1,9}\\[.)])$/.test(word.slice(0, at + 2)))
    return isNeeded ? pair : pair.replaceAll("\\", hidden)
  })

const withoutPaths = (line: string): string => {
  const firstAt = line.search(/[^\s>*+-]/)
  // The name of a folder may have spaces.
  let followsRoot = false
  return line.replaceAll(/\S+/g, (word, at: number) => {
    if (!word.includes("\\")) return word
    const hasRoot = root.test(word)
    followsRoot = hasRoot || (followsRoot && /^[\p{L}\p{N}(]/u.test(word))
    return followsRoot || /\\[\p{L}\p{N}]/u.test(word)
      ? word.replaceAll(/\\(?:_+|\*(?!\*))?/g, hide)
      : withoutIdleBackslashes(word, at === firstAt)
  })
}

/** The result is as long as the text. */
export const without = (text: string): string => {
  const masked = text.replaceAll(fixed, hide).replaceAll(candidates, withoutFace)
    .replaceAll(withOwnUnderscores, (found) => found.replaceAll("_", hidden))
  return masked.includes("\\") ? masked.split("\n").map(withoutPaths).join("\n") : masked
}
