/** Reads a file of settings as `EnvironmentFile=` of systemd does. Unlike in Node's `parseEnv`, a # within a line starts no comment. */

export type Settings = Readonly<Record<string, string | undefined>>

const isBlank = (sign: string | undefined): boolean => sign === " " || sign === "\t"

const endsLine = (sign: string | undefined): boolean => sign === undefined || sign === "\n" || sign === "\r"

/** A name may be one that systemd then ignores, such as `export PORT`. Of two lines with one name, the last wins. */
export const parse = (text: string): Settings => {
  let at = 0
  const readQuoted = (): string => {
    const quote = text[at++]
    let value = ""
    for (; at < text.length && text[at] !== quote; at++) {
      const isEscape = quote === '"' && text[at] === "\\" && '"\\`$\n'.includes(text[at + 1] ?? "?")
      if (!isEscape || text[++at] !== "\n") value += text[at]
    }
    at++
    return value
  }
  const readValue = (): string => {
    let value = ""
    while (isBlank(text[at]) || text[at] === '"' || text[at] === "'") {
      if (isBlank(text[at])) at++
      else value += readQuoted()
    }
    let end = value.length
    for (; !endsLine(text[at]); at++) {
      const isEscape = text[at] === "\\"
      if (isEscape && endsLine(text[++at])) continue
      value += text[at]
      if (isEscape || !isBlank(text[at])) end = value.length
    }
    return value.slice(0, end)
  }
  const entries: Array<[string, string]> = []
  for (; at < text.length; at++) {
    const start = at
    while (!endsLine(text[at]) && text[at] !== "=") at++
    const name = text.slice(start, at).trim()
    if (name.startsWith("#") || name.startsWith(";")) {
      while (!endsLine(text[at])) at++
    } else if (text[at] === "=") {
      at++
      entries.push([name, readValue()])
    }
  }
  return Object.fromEntries(entries)
}
