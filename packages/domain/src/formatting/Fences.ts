/** The lines that begin and end code blocks. */

/** These are not shown, so avoid everyday words. No pattern can tell a language from `milk`. */
const languages: ReadonlySet<string> = new Set(
  ("asm awk bash bicep c c# c++ clojure cmake cmd console cpp cs csharp css csv dart diff dockerfile elixir " +
    "erlang fortran fsharp glsl go golang gradle graphql haskell hcl html html5 http ini java javascript js json " +
    "json5 jsonc jsonl jsx julia kotlin kt latex lisp lua makefile markdown matlab md mermaid mysql nginx nix " +
    "objc objective-c ocaml perl php plaintext postgresql powershell protobuf ps1 psql pwsh py python python3 r " +
    "rb rs ruby rust scala scss sh shell sql swift terraform text tf toml ts tsx txt typescript vba verilog vhdl " +
    "wasm xml yaml yml zig zsh").split(" ")
)

/** Any other words after the first fence of a code block are its first line. */
export const isLanguage = (info: string): boolean => languages.has(info.toLowerCase())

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
    if (info !== "" && !isLanguage(info)) lines[from] = prefix + fence + nextLine + info
  }
  return lines.join("\n")
}
