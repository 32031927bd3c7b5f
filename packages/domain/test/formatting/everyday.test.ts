/** `everyday.txt` has 50 model-written lines in each of six languages, none meant as Markdown. `⏎` is a line break. */
import { assert, it } from "@effect/vitest"
import { readFileSync } from "node:fs"
import * as PostText from "../../src/formatting/PostText.ts"

/** Each has the form of markup that others mean. */
const likeMarkup = [
  "*sigh* Monday again",
  "1) eggs⏎2) milk",
  "> 50 people came",
  ">>> Achtung <<<",
  "*freu* endlich Ferien",
  "*o* qué bonito",
  "DNI ***4567**",
  "- ¿Vienes?⏎- Sí.",
  "*.csvと*.txtを送って",
  "縦*横*高さ",
  "来啦~~等我~~",
  "长*宽*高",
  "王*明和李*华获奖",
  "尾号**1234和**5678",
  "الطول*العرض*الارتفاع",
  ">> التفاصيل غدا"
]

it("everyday lines keep their signs", () => {
  const lines = readFileSync(new URL("../cases/everyday.txt", import.meta.url), "utf8").trimEnd().split("\n")
  const changed = lines.filter((line) => {
    const text = line.replaceAll("⏎", "\n")
    return PostText.wordsOf({ text, format: "markdown" }) !== text
  })
  assert.deepStrictEqual([lines.length, changed], [300, likeMarkup])
})
