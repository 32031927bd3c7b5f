import { wordsIn } from "@rookery/domain/words/Words"
import { readdirSync, readFileSync } from "node:fs"
import { basename } from "node:path"
import { expect, test } from "vitest"
import { translations as ofCluster } from "../src/cluster/Texts.ts"
import { cluster } from "../src/words/en/admin/cluster.ts"
import { withRegion } from "../src/words/Grammar.ts"
import { english, languages } from "../src/words/Words.ts"

type Text = string | ((...values: ReadonlyArray<unknown>) => string)

const textsOf = (words: object, path = ""): ReadonlyArray<readonly [path: string, text: Text]> =>
  Object.entries(words).flatMap(([key, value]: [string, object | Text]) =>
    typeof value === "object" ? textsOf(value, `${path}${key}.`) : [[`${path}${key}`, value] as const]
  )

/** Texts take a name or a number, and then perhaps a number. Two take a list of names. */
const fill = (path: string, text: Text, value: string | number, count: number): string =>
  typeof text === "string"
    ? text
    : text(["relations.familiar", "relations.connectedThrough"].includes(path) ? [String(value)] : value, count)

/**
 * Whether a text shows its name or number. Some languages format numbers, which would turn a name into "not a number".
 */
const showsValue = (path: string, text: Text): boolean =>
  fill(path, text, "Ada", 2).includes("Ada") || fill(path, text, 5, 2) !== fill(path, text, 7, 2)

/** The files of English texts by their names, also those in subfolders. */
const englishFiles = new Map(
  readdirSync(new URL("../src/words/en", import.meta.url), { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith(".ts")
  )
    .map((file) => [basename(file, ".ts"), file])
)

/** The English texts of areas load with the code that uses them. */
const englishAreas = async (names: ReadonlyArray<string>): Promise<object> =>
  Object.fromEntries(
    await Promise.all(
      names.map(async (
        name
      ) => [name, (await import(/* @vite-ignore */ `../src/words/en/${englishFiles.get(name)!}`))[name]])
    )
  )

test.each(languages)("$name has a text for every number, and names whom English names", async ({ load }) => {
  const words = await load()
  const texts = new Map(textsOf({ ...english.words, areas: await englishAreas(Object.keys(words.areas ?? {})) }))
  const wrong = textsOf(words).filter(([path, text]) => {
    const isEmpty = [0, 1, 2, 5, 21, 1_000_000].some((count) => fill(path, text, count, count).trim() === "")
    return isEmpty || showsValue(path, text) !== showsValue(path, texts.get(path)!)
  })
  expect(wrong.map(([path]) => path)).toEqual([])
})

const keysOf = (words) => textsOf(words).map(([path, text]) => `${path}: ${typeof text}`).sort()

test.each(languages.slice(1))("$name has the keys of English, in the web app and on the server", async (language) => {
  // The files in admin/ are parts of admin.ts, or load with their page.
  const areas = [...englishFiles].filter(([, file]) => !file.startsWith("admin/")).map(([name]) => name)
  const words = await language.load()
  const lazy = areas.filter((name) => !(name in english.words) || name in words.areas)
  expect(keysOf(words)).toEqual(keysOf({ ...english.words, areas: await englishAreas(lazy) }))
  expect(keysOf(wordsIn(language.code))).toEqual(keysOf(wordsIn("en")))
})

test.each(languages.slice(1))(
  "$name has the texts of the page for the cluster, with their values",
  async ({ code }) => {
    const shown = (texts) => textsOf(texts).map(([path, text]) => `${path}: ${showsValue(path, text)}`)
    expect(shown((await ofCluster[code]()).cluster)).toEqual(shown(cluster))
  }
)

const marks = ["<1>", "<2>", "<3>", "<server>", "<name>", "<link>", "undefined"]

/** Returns the values that a text of the server shows. Mails take theirs as one object. */
const placeholdersOf = (path, text) => {
  const first = { server: "<server>", username: "<name>", link: "<link>", toString: () => "<1>" }
  const filled = typeof text === "string" ? text : text(first, "<2>", "<3>")
  expect([path, filled.trim()]).not.toEqual([path, ""])
  return `${path}: ${marks.filter((mark) => filled.includes(mark)).join(" ")}`
}

test.each(languages)("the server's texts in $name show the values that English shows", ({ code }) => {
  // `failed` repeats a reason that exists only in English.
  const shown = (words) =>
    textsOf(words).filter(([path]) => path !== "failed").map(([path, text]) => placeholdersOf(path, text)).sort()
  expect(shown(wordsIn(code))).toEqual(shown(wordsIn("en")))
})

test.each([
  ["zh-Hant-TW", "zh"],
  ["ja_JP", "ja"],
  ["arn", "en"],
  ["constructor", "en"],
  [undefined, "en"]
])("the tag %s gets %s", (tag, expected) => {
  expect(wordsIn(tag).language.code).toBe(expected)
})

test.each([
  ["zh", ["zh-CN", "zh"], "zh-CN"],
  ["zh", ["zh-Hans"], "zh-Hans"],
  ["zh", ["zh-TW", "zh-Hant-HK"], "zh"],
  ["en", ["en-US@posix", "en-GB"], "en-GB"]
])("%s in a browser that prefers %j has the formats of %s", (language, preferred, expected) => {
  expect(withRegion(language, preferred)).toBe(expected)
})

/** Second words for the things in the glossary of docs/development/translations.md, and words that mislead. */
const refused = {
  en: ["log-in", "set-up", "e-mail", "live figures", "name of the server", "rules concerned", "contact address"],
  de: [
    "Kontaktadresse",
    "Live-Zahlen",
    "Name des Servers",
    "Zeitleiste",
    "Widerspruch",
    "Favorit",
    "gelikt",
    " liken",
    " Likes ",
    " Likes,",
    " Likes.",
    '"Likes'
  ],
  es: ["etiquetas", "dirección de contacto", "cifras en vivo", "línea de tiempo", "favorito"],
  ja: ["連絡先アドレス", "サーバーの名前", "再投稿", "ブースト", "お気に入り", "サインイン"],
  zh: [
    "审核员",
    "管理人员",
    "关注者",
    "话题标签",
    "联系地址",
    "小账号",
    "取消隐藏",
    "书签",
    "帐号",
    "账户",
    "所有者",
    "标志"
  ],
  ar: ["عنوان التواصل", "أرقام مباشرة", "هاشتاغ", "إسكات"]
}

test.each(languages)("$name keeps to its glossary", ({ code }) => {
  const areas = readdirSync(new URL(`../src/words/${code}`, import.meta.url), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
  const files = [`../../domain/src/words/${code}.ts`, `../src/words/${code}.ts`]
  const found = [...files, ...areas.map((area) => `../src/words/${code}/${area}`)].flatMap((file) => {
    const text = readFileSync(new URL(file, import.meta.url), "utf8").toLowerCase()
    return refused[code].filter((word) => text.includes(word.toLowerCase())).map((word) => `${file}: ${word}`)
  })
  expect(found).toEqual([])
})

test("Chinese calls moderators 版主, since 管理员 is the admin", async () => {
  const words = await languages.find(({ code }) => code === "zh")!.load()
  const areas = await englishAreas(Object.keys(words.areas))
  const chinese = new Map(textsOf({ words, server: wordsIn("zh") }))
  const wrong = textsOf({ words: { ...english.words, areas }, server: wordsIn("en") }).filter(([path, text]) =>
    String(chinese.get(path)).includes("管理员") &&
    !["admin", "ask the"].some((word) => String(text).toLowerCase().includes(word))
  )
  expect(wrong.map(([path]) => path)).toEqual([])
})
