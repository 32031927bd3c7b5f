/** Mentions, hashtags, links and words in the scripts of the world. */
import { assert, describe, it } from "@effect/vitest"
import { readFileSync } from "node:fs"
import { isDeepStrictEqual } from "node:util"
import * as SearchQuery from "../../src/search/SearchQuery.ts"
import * as SearchText from "../../src/search/SearchText.ts"
import * as Letters from "../../src/text/Letters.ts"
import * as TextLength from "../../src/text/TextLength.ts"
import * as TextTokens from "../../src/text/TextTokens.ts"

const collected = JSON.parse(readFileSync(new URL("../cases/languages.json", import.meta.url), "utf8"))

const host = "rookery.example"
type Cases = ReadonlyArray<readonly [string, ReadonlyArray<string>]>
/** Returns the texts with another result than expected, and that result. */
const wrong = (read: (text: string) => ReadonlyArray<string>, cases: Cases) =>
  cases.flatMap(([text, expected]) => isDeepStrictEqual(read(text), expected) ? [] : [[text, read(text)]])

describe("a mention", () => {
  const names = (text: string) => TextTokens.namesOf(text, host)

  it("needs no space in scripts that have none, or that attach words", () =>
    assert.deepStrictEqual(
      wrong(names, [
        ...collected.mentions,
        ["你好@ada 再见", ["ada"]],
        ["@ada和@bob都来", ["ada", "bob"]],
        ["ありがとう＠bobさん", ["bob"]],
        ["サンキュー@bob", ["bob"]],
        ["고마워@bob님", ["bob"]],
        ["ขอบคุณนะพี่@bob", ["bob"]],
        ["شكرا و@bob", ["bob"]],
        ["𠮷@bob", ["bob"]],
        ["ok//@ada://@bob:好", ["ada", "bob"]],
        ["#中秋#@bob", ["bob"]],
        ["多谢@bob@rookery.example再见", ["bob"]]
      ]),
      []
    ))

  it("is not found in addresses", () =>
    assert.deepStrictEqual(
      wrong(names, [
        ["邮箱是ada@bob", []],
        ["josé@bob e\u0301@bob иван@bob", []],
        ["ftp://@bob", []],
        ["多谢@bob@other.example再见", []]
      ]),
      []
    ))

  it("that was plain text in a private post stays so in an edit, until the author sets it apart", () => {
    const before = {
      text: "@ada 别告诉@bob @eve@rookery.example好",
      visibility: "direct",
      mentions: [{ username: "Ada" }]
    }
    const after = (text: string, visibility = "direct") =>
      TextTokens.namesAfterEdit(text, host, { ...before, visibility })
    assert.deepStrictEqual([after(`${before.text}!`), after(before.text, "private")], [["ada"], ["ada"]])
    assert.deepStrictEqual(after("问@ada 告诉 @bob 和@cat"), ["ada", "bob", "cat"])
    assert.deepStrictEqual(after(before.text, "public"), ["ada", "bob", "eve"])
  })
})

describe("a hashtag", () => {
  it("may be closed by a second sign, in scripts without spaces", () =>
    assert.deepStrictEqual(
      wrong(TextTokens.tagsOf, [
        ...collected.hashtags,
        ["今天#北京马拉松#开跑了", ["北京马拉松"]],
        ["#北京 马拉松# 好", ["北京 马拉松"]],
        ["＃北京\u3000马拉松＃开跑", ["北京 马拉松"]],
        ["#iPhone 17发布#了", ["iphone 17发布"]],
        ["#Café 今晚#中秋#赏月", ["cafe", "中秋"]],
        ["#北京 马拉松#和#上海 车展#见 #猫", ["北京 马拉松", "上海 车展", "猫"]],
        ["#中秋##赏月#", ["中秋", "赏月"]],
        ["#中秋#和#国庆#", ["中秋", "国庆"]],
        ["今晚#NBA#开赛了#湖人#", ["nba", "湖人"]],
        ["2026#春晚#", ["春晚"]],
        ["#北京\n马拉松#", ["北京"]],
        ["#猫 #犬", ["猫", "犬"]],
        ["#one 和#two", ["one", "two"]],
        ["#one and#two", ["one"]],
        ["C#和F#都好", []],
        ["#编程 我用C#", ["编程"]]
      ]),
      []
    ))

  it("may follow a word of such a script without a space", () =>
    assert.deepStrictEqual(
      wrong(TextTokens.tagsOf, [
        ["今日は#猫 です", ["猫"]],
        ["#맛집#서울", ["맛집", "서울"]],
        ["ไปเที่ยว#เชียงใหม่", ["เชียงใหม่"]],
        ["第#1", []]
      ]),
      []
    ))

  it("keeps the marks and signs that words of its script contain, and is found by that name", () => {
    const words = [
      "हिन्दी",
      "தமிழ்",
      "বাংলা",
      "ภาษาไทย",
      "ខ្មែរ",
      "မြန်မာ",
      "ශ්\u200dරී",
      "അവന്\u200d",
      "مي\u200cخواهم",
      "བོད་སྐད",
      "צה״ל",
      "תל־אביב",
      "ג׳ורג׳",
      "col·legi",
      "スター・ウォーズ",
      "すご〜い",
      "人々",
      "сімʼя",
      "ինչո՞ւ",
      "北京 马拉松"
    ]
    for (const word of words) {
      const key = word.replaceAll(/\p{Join_Control}/gu, "")
      const parts = TextTokens.parse(`(#${word}#)`)
      assert.deepStrictEqual([TextTokens.shownTagsAmong(parts), TextTokens.tagsAmong(parts)], [[word], [key]])
      assert.deepStrictEqual([TextTokens.tagNamed(word), TextTokens.tagNamed(`#${word}#`)], [key, key])
    }
    assert.deepStrictEqual(
      wrong(TextTokens.tagsOf, [
        ["#сім'я #сім’я", ["сімʼя"]],
        ['#צה"ל', ["צה״ל"]],
        ["#すご～い～", ["すご〜い"]],
        ["#ada's '#мир'", ["ada", "мир"]],
        ["#a\u200d", ["a"]],
        ["#ca\u200cfe\u200d\u0301 #cafe\ufe0f", ["cafe"]],
        ["#\u0640\u0640", ["\u0640\u0640"]]
      ]),
      []
    )
    for (const name of ["", "#", "two words", "a#b", "a,b", "2026"]) assert.isUndefined(TextTokens.tagNamed(name), name)
  })

  it("differs from one with another letter", () => {
    const pairs = [
      "año ano",
      "sää saa",
      "får far",
      "schön schon",
      "dør dor",
      "май маи",
      "їх іх",
      "が か",
      "ปู ปู่",
      "कम काम"
    ]
    for (const pair of pairs) assert.lengthOf(TextTokens.tagsOf(`#${pair.replace(" ", " #")}`), 2, pair)
    assert.deepStrictEqual(wrong(TextTokens.tagsOf, [["#AÑO #an\u0303o #Compañía", ["año", "compañia"]]]), [])
    assert.strictEqual(Letters.outdatedTagKey("añoåäöøй"), "anoaaooй")
  })
})

describe("a link", () => {
  const links = (text: string) =>
    TextTokens.parse(text).filter(({ kind }) => kind === "link").map(({ end, start }) => text.slice(start, end))

  it("ends before the words that follow it without a space", () =>
    assert.deepStrictEqual(
      wrong(links, [
        ["请看https://site.example很好", ["https://site.example"]],
        ["https://site.example에서", ["https://site.example"]],
        ["https://a.example和https://b.example", ["https://a.example", "https://b.example"]],
        ["详情：https://site.example/a1很好", ["https://site.example/a1"]],
        ["詳細はhttps://site.example/wiki/東京", ["https://site.example/wiki/東京"]],
        ["see https://site.example/wiki/JR東日本", ["https://site.example/wiki/JR東日本"]],
        ["https://例え.jp/ https://例子.中国", ["https://例え.jp/", "https://例子.中国"]]
      ]),
      []
    ))

  it("counts as 23 characters, and the words after it count too", () =>
    assert.strictEqual(TextLength.charactersOfPost("请看https://site.example很好"), 27))
})

describe("search", () => {
  const words = (text: string) => SearchText.wordsOf(text).map(({ word }) => word)

  it("splits Korean into pairs, keeps marks with their letter, and takes each emoji as a word", () =>
    assert.deepStrictEqual(
      wrong(words, [
        ["부산에서", ["부산", "산에", "에서", "서"]],
        ["ｶﾞｽ", ["ガス", "ス"]],
        ["ปู่\u200bมา", ["ปู่ม", "มา", "า"]],
        ["Мой ёж, її за\u0301мок, ѓ", ["мой", "еж", "її", "замок", "ѓ"]],
        ["Ελλάδας İzmir Sil\u00adbe", ["ελλαδασ", "izmir", "silbe"]],
        ["yum🍜🍜 👍🏽 ❤️ 🇩🇪🇫🇷 👩🏽‍🚀", ["yum", "🍜", "🍜", "👍", "❤", "🇩🇪", "🇫🇷", "👩‍🚀"]]
      ]),
      []
    ))

  it("takes a closed hashtag as one term", () =>
    assert.deepStrictEqual(
      wrong((text) => SearchQuery.parse(text).terms.map((term) => term.kind === "term" ? term.term : term.kind), [
        ["#北京 马拉松# ＠Bob", ["#北京 马拉松", "@bob"]],
        ["#中秋#赏月", ["#中秋", "words"]],
        ["#北京 马拉松", ["#北京", "words"]]
      ]),
      []
    ))

  it("of a list without an index has the same letters", () => {
    const cases = [
      ["lodz CAFÉ", "Cafe in Łódź", true],
      ["malmo", "Malmö", true],
      ["año", "ano", false],
      ["мои", "мой", false],
      ["か", "が", false],
      ["가", "각", false],
      ["부산", "부산에서", true],
      ["ปู", "ปู่", false],
      ["ปู", "กินปูนะ", true],
      ["👍🏽", "ok 👍", true],
      ["🍜", "🥗", false],
      ["“red kite” don’t", "Red  kite, don't", true],
      ["“red kite”", "kite red", false]
    ] as const
    assert.deepStrictEqual(
      cases.filter(([query, text, isFound]) => SearchText.makeMatcher(query)(text) !== isFound),
      []
    )
  })
})
