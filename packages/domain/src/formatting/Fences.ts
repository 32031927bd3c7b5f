/** The lines that begin and end code blocks. */

const languages: ReadonlySet<string> = new Set(
  ("bash c c# c++ console cpp cs csharp css dart diff dockerfile elixir erlang go graphql haskell hcl html http ini " +
    "java javascript js json jsx julia kotlin latex lisp lua makefile markdown matlab md mermaid nginx nix ocaml " +
    "perl php plaintext powershell py python r rb rs ruby rust scala scss sh shell sql swift terraform text toml " +
    "ts tsx txt typescript vba xml yaml yml zig zsh").split(" ")
)

/** Any other words after the first fence of a code block are its first line. */
export const isLanguage = (info: string): boolean =>
  languages.has(info.toLowerCase()) || /^[a-z][a-z_+#.-]{0,19}[0-9]{0,2}$/.test(info)

/** Its groups are the signs of quotations and lists before the fence, and the fence. */
const opening = /^([-+*>0-9.) \t]{0,40})(`{3,5}(?!`)|~~~(?!~))/

interface Block {
  /** The indexes of its first and last line. */
  readonly from: number
  to: number | undefined
  readonly prefix: string
  readonly fence: string
  readonly info: string
  /** Whether code stands before the last fence, on its line. */
  isJoined: boolean
}

const fencesIn = (text: string): number => text.match(/`{3,}/g)?.length ?? 0

/** Tildes are mostly decoration, so they make a block only in pairs. */
export const blocksOf = (lines: ReadonlyArray<string>): ReadonlyArray<Block> => {
  const blocks: Array<Block> = []
  const lastTildes = lines.findLastIndex((line) => /^[ \t>]{0,40}~~~$/.test(line.trimEnd()))
  let left = fencesIn(lines.join("\n"))
  for (const [at, line] of lines.entries()) {
    left -= fencesIn(line)
    const open = blocks.at(-1)
    if (open === undefined || open.to !== undefined) {
      const [start = "", prefix = "", fence] = opening.exec(line) ?? []
      const info = line.slice(start.length).trim()
      if (fence === undefined || info.includes(fence[0]!) || (fence === "~~~" && at >= lastTildes)) continue
      blocks.push({ from: at, to: undefined, prefix, fence, info, isJoined: false })
    } else if (line.trimEnd().endsWith(open.fence)) {
      const isAlone = !/[^ \t>`~]/.test(line)
      // If a later fence is left over, that one ends the block.
      open.isJoined = !isAlone && open.fence !== "~~~" && fencesIn(line) === 1 && left % 2 === 0
      if (isAlone || open.isJoined) open.to = at
    }
  }
  return blocks
}

/** In chats, people put both fences right beside their code. The parser needs them on lines of their own. */
export const separated = (text: string): string => {
  if (!text.includes("```")) return text
  const lines = text.split("\n")
  for (const { fence, from, info, prefix, to } of blocksOf(lines).filter(({ isJoined }) => isJoined)) {
    const nextLine = `\n${prefix.replaceAll(/[^>\t]/g, " ")}`
    lines[to!] = lines[to!]!.trimEnd().slice(0, -fence.length) + nextLine + fence
    if (info !== "" && !languages.has(info.toLowerCase())) lines[from] = prefix + fence + nextLine + info
  }
  return lines.join("\n")
}
